package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.wallet.WalletFile;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WalletInUseTest {
    @ParameterizedTest
    @ValueSource(strings = {"send " + WithStubNode.LEGACY_ADDRESS + " 1", "wallet merge", "wallet resend"})
    void aTimeoutEndsTheWaitForTheFile(String command, @TempDir Path folder) throws Exception {
        try (WalletShell shell = new WalletShell(folder);
                WalletFile _ = shell.open()) {
            assertThat(shell.run((command + " --timeout 0").split(" ", -1))).isEqualTo(1);

            assertThat(shell.err()).contains("another program", "--timeout", "nothing was sent");
            assertThat(shell.node().calls()).isEmpty();
        }
    }
}
