package io.timecoin.node.app.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.store.error.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataOwnerTest {
    private static final List<String> RESYNC = List.of("resync", "--config", "my node.yaml");

    private final Path data;

    DataOwnerTest(@TempDir Path folder) throws IOException {
        data = folder.resolve("data");
        Files.createDirectories(data.resolve("chain"));
        if (Files.getOwner(data).getName().equals("root")) {
            Files.setAttribute(data, "unix:uid", 65_534);
            Files.setAttribute(data.resolve("chain"), "unix:uid", 65_534);
        }
    }

    @Test
    void rootIsGivenTheCommandForTheOwner() throws IOException {
        String owner = Files.getOwner(data).getName();

        assertThatThrownBy(() -> DataOwner.require(data, "root", RESYNC))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("`sudo -u " + owner + " time-node resync --config 'my node.yaml'`");
        DataOwner.require(data, "a member of its group", RESYNC);
        DataOwner.require(data.resolve("new"), "root", RESYNC);
    }

    @Test
    void aNewStoreBelongsToTheOwnerOfItsDirectory() throws IOException {
        Path written = Files.createFile(data.resolve("chain/LOG"));

        DataOwner.handOver(data);

        assertThat(Files.getOwner(written)).isEqualTo(Files.getOwner(data));
    }
}
