package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.api.file.UnusedKeyMark;
import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.KeyFile;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.PublicKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FirstRunTest {
    private final Path folder;
    private final Path keyFile;
    private final Path mark;
    private final Bytes seed;
    private final PublicKey key;

    FirstRunTest(@TempDir Path folder) throws ConfigException {
        this.folder = folder;
        keyFile = folder.resolve("key.pem");
        mark = new UnusedKeyMark(keyFile).file();
        seed = KeyFile.generate(keyFile);
        key = new Ed25519().signer(seed).publicKey();
    }

    @Test
    void aMarkedKeyRunsForTheFirstTimeOnce() throws ConfigException {
        KeyFile.markUnused(keyFile, seed);

        assertThat(claim()).isTrue();
        assertThat(claim()).isFalse();
    }

    @Test
    void anImportedKeyCountsAsUsedEvenBesideTheMarkOfAnother() throws ConfigException {
        assertThat(claim()).isFalse();

        KeyFile.markUnused(keyFile, KeyFile.generate(folder.resolve("other.pem")));

        assertThat(claim()).isFalse();
    }

    @Test
    void aBackupFromBeforeTheFirstRunDoesNotBringTheMarkBack() throws ConfigException, IOException {
        KeyFile.markUnused(keyFile, seed);
        Path backup = Files.copy(mark, folder.resolve("backup"), StandardCopyOption.COPY_ATTRIBUTES);
        assertThat(claim()).isTrue();

        Files.move(backup, mark);

        assertThat(claim()).isFalse();
    }

    /** A file system gives the inode of a deleted file to the next one. */
    @Test
    void aMarkThatIsWrittenBackLaterToTheSameInodeIsVoid() throws ConfigException, IOException {
        KeyFile.markUnused(keyFile, seed);
        List<String> lines = new ArrayList<>(Files.readAllLines(mark));
        lines.add(Instant.parse(lines.removeLast()).minusSeconds(60).toString());

        Files.write(mark, lines);

        assertThat(claim()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a\nb\nc\nd\n", "\u00ff\u0000"})
    void anEmptiedOrDamagedMarkIsVoid(String text) throws IOException {
        Files.writeString(mark, text);

        assertThat(claim()).isFalse();
    }

    @Test
    void aKeyThatTheListOfUsedKeysLacksIsNewOnce() throws IOException {
        Path list = Files.createDirectory(folder.resolve("used"));

        assertThat(claim(list, false)).isTrue();
        assertThat(claim(list, false)).isFalse();
    }

    @Test
    void aKeyThatHasAStoreIsListedAndNeverNew() throws IOException {
        Path list = Files.createDirectory(folder.resolve("used"));

        assertThat(claim(list, true)).isFalse();
        assertThat(claim(list, false)).isFalse();
    }

    @Test
    void aKeyThatCannotBeListedCountsAsUsed() {
        assertThat(claim(folder.resolve("not mounted"), false)).isFalse();
    }

    private boolean claim() {
        return new FirstRun(keyFile, key, Optional.empty(), false).claim();
    }

    private boolean claim(Path list, boolean hadStore) {
        return new FirstRun(keyFile, key, Optional.of(list), hadStore).claim();
    }
}
