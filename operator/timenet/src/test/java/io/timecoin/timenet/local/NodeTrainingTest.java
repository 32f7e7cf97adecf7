package io.timecoin.timenet.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.timenet.image.ImageStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeTrainingTest {
    /** A stub for Java: the node being trained keeps running, and its partner fails. */
    private static final String JAVA =
            """
            #!/bin/sh
            case "$*" in
                *trained-0*) exec sleep 600 ;;
                *) echo "time-node: its port is in use"; exit 1 ;;
            esac
            """;

    @Test
    void aPartnerThatExitsEndsTheRunWithItsReason(@TempDir Path folder) throws IOException {
        Path java = Files.writeString(folder.resolve("java"), JAVA);
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        ImageStore store = new ImageStore(folder.resolve("images"));
        FakeImages.add(store, "time-node:1.0.0", Map.of(), folder);
        List<String> said = new ArrayList<>();

        boolean cached =
                new NodeTraining(java, Clock.systemUTC(), said::add).train(store.all().getFirst());

        assertThat(cached).isFalse();
        assertThat(said.getLast()).endsWith("its port is in use");
    }
}
