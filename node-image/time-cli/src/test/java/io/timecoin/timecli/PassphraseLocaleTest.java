package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.wallet.CheapWallets;
import io.timecoin.wallet.Mnemonic;
import io.timecoin.wallet.Wallet;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a passphrase in a process with an ASCII-only locale, as in a container or a service. */
@Tag("slow")
class PassphraseLocaleTest {
    /** "schöne Grüße 漢" as UTF-8 escapes for {@code printf}, independent of this process's encoding. */
    private static final String OCTAL = "sch\\303\\266ne Gr\\303\\274\\303\\237e \\346\\274\\242";

    private static final String PASSPHRASE = "schöne Grüße 漢";

    @TempDir private Path folder = Path.of("");

    @Test
    void lettersOfAVariableAreTheSameInTheLocaleC() throws Exception {
        Path file = folder.resolve("wallet");
        Wallet wallet = Wallet.create(NetworkType.TESTNET, Hash.ZERO, new Mnemonic(Bytes.fromHex("00".repeat(32))));
        CheapWallets.create(file, wallet, PASSPHRASE);

        assertThat(inLocaleC(OCTAL, "wallet", "addresses", "-w", file.toString()))
                .isEqualTo(wallet.keys().keySet().iterator().next() + "\n");
    }

    private String inLocaleC(String passphrase, String... command) throws Exception {
        ProcessBuilder shell =
                new ProcessBuilder(
                                "sh",
                                "-c",
                                "TIME_WALLET_PASSPHRASE=$(printf '" + passphrase + "') exec \"$@\"",
                                "sh",
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "--enable-native-access=ALL-UNNAMED",
                                "-cp",
                                System.getProperty("java.class.path"),
                                TimeCli.class.getName())
                        .redirectErrorStream(true);
        shell.command().addAll(List.of(command));
        shell.environment().put("LC_ALL", "C");
        Process process = shell.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return printed;
    }
}
