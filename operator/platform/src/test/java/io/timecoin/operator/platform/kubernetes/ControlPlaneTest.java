package io.timecoin.operator.platform.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControlPlaneTest {
    private final Path programs;

    ControlPlaneTest(@TempDir Path programs) {
        this.programs = programs;
    }

    @Test
    void aFailedStartQuotesTheLogAndLeavesNoEtcd() throws IOException {
        Path pid = programs.resolve("etcd.pid");
        script("etcd", "echo $$ >'%s'; exec sleep 600".formatted(pid));
        script("kube-apiserver", "until [ -s '%s' ]; do sleep 0.1; done; echo unknown flag; exit 1".formatted(pid));
        script("kubectl", "echo connection refused");

        assertThatThrownBy(() -> new ControlPlane(programs)).hasMessageContainingAll("did not start", "unknown flag");

        assertThat(ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))).isEmpty();
    }

    private void script(String name, String text) throws IOException {
        Path file = Files.writeString(programs.resolve(name), "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
