package io.timecoin.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.wallet.WalletException.Reason;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PassphraseTest {
    private static final String PASSPHRASE = "schöne Grüße é漢";

    /** Has the same byte length as the correct passphrase, and differs from it only in non-ASCII bytes. */
    private static final String OTHER_LETTERS = "schäne Gräüe è語";

    private final Path file;

    PassphraseTest(@TempDir Path folder) {
        this.file = folder.resolve("wallet");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                PASSPHRASE + "\n",
                PASSPHRASE + "\r\n",
                "\uFEFF" + PASSPHRASE,
                "schöne\u00A0Grüße é漢",
                "scho\u0308ne Gru\u0308ße e\u0301漢"
            })
    void theSameLettersAreTheSameBytesHoweverTheyCome(String given) throws Exception {
        assertThat(Passphrase.encode(given.toCharArray())).isEqualTo(Passphrase.encode(PASSPHRASE.toCharArray()));
    }

    /** Each file was created by version 1.0.0 in a process with that locale. */
    @ParameterizedTest
    @ValueSource(strings = {"locale-c", "locale-iso-8859-1", "decomposed", "line-end", "byte-order-mark"})
    void walletOfAnotherEncodingOpensOnceAndThenByTheRightLettersOnly(String made) throws Exception {
        copy(made);

        Wallet content;
        try (WalletFile opened = open(PASSPHRASE)) {
            assertThat(opened.renewed()).isTrue();
            content = opened.wallet();
        }

        assertThatThrownBy(() -> open(OTHER_LETTERS)).hasMessageContaining("passphrase is wrong");
        try (WalletFile again = open(PASSPHRASE)) {
            assertThat(again.renewed()).isFalse();
            assertThat(again.wallet()).isEqualTo(content);
        }
    }

    @Test
    void walletOfTheRightEncodingIsOnlyRead() throws Exception {
        copy("locale-utf-8");
        byte[] before = Files.readAllBytes(file);

        try (WalletFile opened = open(Normalizer.normalize(PASSPHRASE, Normalizer.Form.NFD))) {
            assertThat(opened.renewed()).isFalse();
        }

        assertThat(Files.readAllBytes(file)).isEqualTo(before);
    }

    /**
     * Characters that the old encoding lost cannot be verified, so a typo in one must not become the new passphrase.
     */
    @Test
    void whoIsNotCertainOfTheLettersChangesNothing() throws Exception {
        copy("locale-c");
        byte[] before = Files.readAllBytes(file);

        assertThatThrownBy(() -> WalletFile.open(file, OTHER_LETTERS.toCharArray(), () -> false))
                .hasMessageContaining("nothing was changed");

        assertThat(Files.readAllBytes(file)).isEqualTo(before);
        open(PASSPHRASE).close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sch\uFFFD\uFFFDne Gruesse", "sch\uD83Dne Gruesse"})
    void passphraseThatHasLostItsLettersIsRefused(String lost) {
        assertThatThrownBy(() -> Passphrase.encode(lost.toCharArray()))
                .isInstanceOfSatisfying(WalletException.class, e -> assertThat(e.reason()).isEqualTo(Reason.BAD_INPUT))
                .hasMessageContaining("LC_ALL=C.UTF-8");
    }

    private WalletFile open(String passphrase) throws Exception {
        return WalletFile.open(file, passphrase.toCharArray());
    }

    private void copy(String made) throws Exception {
        try (InputStream in = Objects.requireNonNull(PassphraseTest.class.getResourceAsStream(made + ".wallet"))) {
            Files.write(file, in.readAllBytes());
        }
    }
}
