package io.timecoin.timenet.local.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.timenet.image.NativeCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupervisorProgramTest {
    @TempDir private Path folder = Path.of("");

    @Test
    void aCopyOutlivesTheBuildThatItWasMadeFrom() throws IOException {
        SupervisorProgram installed = program("one").installedIn(programs());

        Files.delete(folder.resolve("one.jar"));

        assertThat(installed.classPath())
                .containsExactly(programs().resolve("one").resolve("one.jar"))
                .allSatisfy(jar -> assertThat(jar).hasContent("code of one"));
    }

    @Test
    void aCopyHasTheCacheAndJarsOfTheAgeThatItWasMadeFor() throws IOException {
        FileTime built = FileTime.fromMillis(1_000_000);
        Path jar = Files.setLastModifiedTime(program("one").classPath().getFirst(), built);
        Path cache = Files.writeString(folder.resolve("classes.aot"), "ready");

        SupervisorProgram installed =
                new SupervisorProgram("one", List.of(jar), Optional.of(cache), Optional.empty())
                        .installedIn(programs());
        Files.delete(cache);

        assertThat(installed.cache().orElseThrow()).hasContent("ready");
        assertThat(Files.getLastModifiedTime(installed.classPath().getFirst())).isEqualTo(built);
    }

    @Test
    void aCopyLoadsItsOwnCryptoLibraryAndUnpacksNone() throws IOException {
        Path library = Files.writeString(folder.resolve("libcrypto.so"), "native");

        SupervisorProgram installed =
                new SupervisorProgram("one", program("one").classPath(), Optional.empty(), Optional.of(library))
                        .installedIn(programs());

        assertThat(programs().resolve("one/libcrypto.so")).hasContent("native");
        assertThat(installed.flags()).isEqualTo(NativeCode.flags(programs().resolve("one")));
    }

    @Test
    void installingAgainChangesNothing() throws IOException {
        SupervisorProgram first = program("one").installedIn(programs());

        assertThat(program("one").installedIn(programs())).isEqualTo(first);
        assertThat(programs().toFile().list()).containsExactly("one");
    }

    @Test
    void copiesThatNoProcessRunsAreRemoved() throws IOException {
        program("old").installedIn(programs());
        SupervisorProgram running = program("running").installedIn(programs());
        SupervisorProgram current = program("new").installedIn(programs());
        Process user = new ProcessBuilder("sh", "-c", "read end", running.classPathText()).start();
        try {
            current.removeOthers(programs());
        } finally {
            user.destroyForcibly();
        }

        assertThat(programs().toFile().list()).containsExactlyInAnyOrder("new", "running");
    }

    @Test
    void classesInFoldersAreUsedWhereTheyAre() throws IOException {
        SupervisorProgram inPlace = new SupervisorProgram("id", List.of(folder), Optional.empty(), Optional.empty());

        assertThat(inPlace.installedIn(programs())).isEqualTo(inPlace);
    }

    private SupervisorProgram program(String id) throws IOException {
        Path jar = Files.writeString(folder.resolve(id + ".jar"), "code of " + id);
        return new SupervisorProgram(id, List.of(jar), Optional.empty(), Optional.empty());
    }

    private Path programs() {
        return folder.resolve("programs");
    }
}
