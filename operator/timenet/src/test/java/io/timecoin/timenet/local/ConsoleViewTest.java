package io.timecoin.timenet.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.console.network.NetworkChange;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RulesStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsoleViewTest {
    private static final String OLD = "time-node:1.0.0";

    @Test
    void aRollbackToAnImageThatWouldHaltIsRefused(@TempDir Path scratch) throws IOException {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        CliContext context =
                new CliContext(
                        new Directories(scratch.resolve("state"), scratch.resolve("data")),
                        Path.of(System.getProperty("java.home"), "bin", "java"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        new Terminal(nowhere, nowhere, false));
        FakeImages.add(ImageStore.of(context), OLD, Map.of(), scratch);
        NetworkFolder folder = Networks.of(context).network("testnet");
        folder.setDesired(TestNetworks.withImage("time-node:1.1.0"));
        ConsoleView view = new ConsoleView(context, folder);

        folder.setStatus(underRuleSet(2));
        assertThat(view.wanted(NetworkChange.ROLL_BACK).getSpec().image()).isEqualTo(OLD);

        folder.setStatus(underRuleSet(3));
        assertThatThrownBy(() -> view.wanted(NetworkChange.ROLL_BACK))
                .isInstanceOf(CommandException.class)
                .hasMessageStartingWith(OLD + " knows rule sets up to 2 and would halt");
    }

    private static TimeNetworkStatus underRuleSet(int inForce) {
        ChainStatus chain = new ChainStatus(1, null, null, null, 4, 3, null, 0);
        return TimeNetworkStatus.builder()
                .chain(
                        chain.withMasternodes(
                                4, 0, List.of(), new RulesStatus(inForce, null, List.of())))
                .history(
                        List.of(
                                new RolloutRecord(
                                        "a",
                                        OLD,
                                        RolloutOutcome.COMPLETE,
                                        null,
                                        null,
                                        null,
                                        1,
                                        0,
                                        2)))
                .build();
    }
}
