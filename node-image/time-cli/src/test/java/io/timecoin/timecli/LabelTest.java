package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabelTest {
    private static final String OTHER = "TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm";

    private final WalletShell shell;

    LabelTest(@TempDir Path folder) throws IOException {
        shell = new WalletShell(folder);
    }

    @AfterEach
    void close() {
        shell.close();
    }

    @Test
    void addressesAreShownWithTheirNamesToPeopleAndAsBeforeToPrograms() {
        assertThat(shell.offline("wallet", "label", shell.address(), "rent")).isZero();
        assertThat(shell.offline("wallet", "watch", OTHER)).isZero();

        shell.watching("wallet", "addresses");
        assertThat(shell.out().lines())
                .containsExactly(
                        "ADDRESS                                 LABEL  KIND",
                        "%-38s  rent   own".formatted(shell.address()),
                        OTHER + "  -      watched");

        shell.offline("wallet", "addresses");
        assertThat(shell.out().strip()).isEqualTo(shell.address());
    }

    @Test
    @Tag("slow")
    void whatIsWatchedIsTheWalletsBalanceNot() {
        shell.node().answer("listunspent", StubNode.coins(OTHER, 20));
        shell.run("wallet", "balance", "--gap=20");
        assertThat(shell.out()).doesNotContain("watched");

        shell.offline("wallet", "watch", OTHER);
        assertThat(shell.run("wallet", "balance", "--gap=20")).isZero();
        assertThat(shell.out().lines())
                .containsExactly("balance    0.0", "spendable  0.0", "coins      0", "watched    20.00000000");

        shell.offline("wallet", "watch", OTHER, "--stop");
        shell.run("wallet", "balance", "--gap=20");
        assertThat(shell.out()).doesNotContain("watched");
    }

    @Test
    void anOwnAddressNeedsNoWatching() {
        assertThat(shell.offline("wallet", "watch", shell.address())).isEqualTo(2);
        assertThat(shell.err()).contains("the wallet has the key of " + shell.address());
    }
}
