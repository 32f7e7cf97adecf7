package io.timecoin.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SafeFileTest {
    private static final byte[] NEW = "new".getBytes(StandardCharsets.UTF_8);

    private final Path folder;
    private final Path file;

    SafeFileTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.file = Files.writeString(folder.resolve("file"), "the old content");
    }

    @Test
    void aSymbolicLinkStaysAndItsTargetChanges() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), file.getFileName());

        SafeFile.write(link, NEW);

        assertThat(link).isSymbolicLink();
        assertThat(file).hasBinaryContent(NEW);
    }

    @Test
    void aLinkToNothingCreatesItsTargetForTheOwnerOnly() throws IOException {
        Path target = folder.resolve("target");

        SafeFile.write(Files.createSymbolicLink(folder.resolve("link"), target), NEW);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(target))).isEqualTo("rw-------");
    }

    @Test
    void everyNameOfAHardLinkSeesTheChange() throws IOException {
        Path other = Files.createLink(folder.resolve("other"), file);

        SafeFile.write(other, NEW);

        assertThat(file).hasBinaryContent(NEW);
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("file", "other");
    }

    @Test
    void theModeStays() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));

        SafeFile.write(file, NEW);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-r-----");
    }

    @Test
    void ownerAndGroupStay() throws IOException {
        Assumptions.assumeTrue(Files.getAttribute(file, "unix:uid").equals(0), "only root can give a file away");
        Files.setAttribute(file, "unix:uid", 1_234);
        Files.setAttribute(file, "unix:gid", 5_678);

        SafeFile.write(file, NEW);

        assertThat(Files.readAttributes(file, "unix:uid,gid")).isEqualTo(Map.of("uid", 1_234, "gid", 5_678));
    }
}
