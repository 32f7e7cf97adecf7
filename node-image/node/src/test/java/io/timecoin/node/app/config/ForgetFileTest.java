package io.timecoin.node.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.finality.api.ForgetList;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForgetFileTest {
    private static final Hash TXID = Sha256.hash(Bytes.utf8("payment"));

    @TempDir private Path folder;

    @Test
    void itNamesOneTxidOnEachLineAndNoneOnceItIsDeleted() throws Exception {
        Path path = folder.resolve("forget.txt");
        WatchedFile<ForgetList> file = ForgetFile.at(path);
        assertThat(file.readIfChanged()).isEmpty();

        Files.writeString(path, "# agreed by all owners\n\n  " + TXID.toHex() + " # to the shop\r\n");
        assertThat(file.readIfChanged()).contains(new ForgetList(Set.of(TXID), Optional.empty()));

        Files.writeString(path, "before 1970-01-01T00:01:00Z\n");
        assertThat(file.readIfChanged()).contains(new ForgetList(Set.of(), Optional.of(Instant.ofEpochSecond(60))));

        Files.delete(path);
        assertThat(file.readIfChanged()).contains(ForgetList.NONE);
    }

    @Test
    void aLineThatIsNoTxidRefusesTheFile() throws Exception {
        Path path = Files.writeString(folder.resolve("forget.txt"), TXID.toHex() + "\n" + TXID.toHex().substring(1));

        assertThatThrownBy(ForgetFile.at(path)::readIfChanged)
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("line 2");
    }

    @Test
    void aTimeInTheFutureRefusesTheFile() throws Exception {
        Path path = Files.writeString(folder.resolve("forget.txt"), "before 2999-01-01T00:00:00Z");

        assertThatThrownBy(ForgetFile.at(path)::readIfChanged).hasMessageContaining("in the past");
    }
}
