package io.timecoin.cli.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoriesTest {
    private static final Path HOME = Path.of("/home/a person");

    @Test
    void theXdgVariablesDecide() {
        Directories directories =
                Directories.of(Map.of("XDG_STATE_HOME", "/var/state", "XDG_DATA_HOME", "/var/data"), HOME);

        assertThat(directories.networks()).isEqualTo(Path.of("/var/state/timenet/networks"));
        assertThat(directories.images()).isEqualTo(Path.of("/var/data/timenet/images"));
    }

    @Test
    void withoutThemTheHomeFolderIsUsed() {
        Directories directories = Directories.of(Map.of(), HOME);

        assertThat(directories.networks()).isEqualTo(HOME.resolve(".local/state/timenet/networks"));
        assertThat(directories.programs()).isEqualTo(HOME.resolve(".local/share/timenet/programs"));
    }

    @Test
    void anotherHomeFolderIsUsedAsEveryToolDoes() {
        assertThat(Directories.of(Map.of("HOME", "/elsewhere"), HOME))
                .isEqualTo(Directories.of(Map.of(), Path.of("/elsewhere")));
    }

    @ParameterizedTest
    @ValueSource(strings = {".local/state/timenet/networks/testnet", ".local/share/time-cli"})
    void whatIsOnlyInTheAccountsFolderIsNamed(String kept, @TempDir Path folder) throws IOException {
        Path account = folder.resolve("account");
        Path other = folder.resolve("other");
        Map<String, String> environment = Map.of("HOME", other.toString());
        List<String> notices = new ArrayList<>();
        Directories.find(environment, account, notices::add);

        assertThat(notices).isEmpty();

        Files.createDirectories(account.resolve(kept));

        assertThat(Directories.find(environment, account, notices::add)).isEqualTo(Directories.of(Map.of(), other));
        assertThat(notices)
                .containsExactly(
                        "HOME is %s, which has no networks or wallet; found some under HOME=%s"
                                .formatted(other, account));

        Files.createDirectories(other.resolve(kept));
        Directories.find(environment, account, notices::add);

        assertThat(notices).hasSize(1);
    }

    @Test
    void aRelativePathIsIgnored() {
        Directories directories = Directories.of(Map.of("XDG_STATE_HOME", "here"), HOME);

        assertThat(directories).isEqualTo(Directories.of(Map.of(), HOME));
    }

    @Test
    void anotherProcessIsLedToTheSameFolders() {
        Directories directories = new Directories(Path.of("/a"), Path.of("/b"));

        assertThat(Directories.of(directories.asEnvironment(), HOME)).isEqualTo(directories);
    }
}
