package io.timecoin.node.store.error;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForeignFilesTest {
    @Test
    void onlyUnwritableFilesOfAnotherUserNeedChown(@TempDir Path data) throws IOException {
        Path log = Files.createFile(Files.createDirectory(data.resolve("chain")).resolve("LOG"));
        Path ofVolume = Files.createDirectory(data.resolve("lost+found"));
        String owner = Files.getOwner(log).getName();

        assertThat(ForeignFiles.remedy(data, "time", file -> !file.equals(log)))
                .contains("It has files of the user " + owner + ": run `sudo chown -R time " + data + "`");
        assertThat(ForeignFiles.remedy(data, owner, _ -> false)).as("a disk that is mounted read-only").isEmpty();
        assertThat(ForeignFiles.remedy(data, "time", file -> !file.equals(ofVolume))).isEmpty();
    }
}
