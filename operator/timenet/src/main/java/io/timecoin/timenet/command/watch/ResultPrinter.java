package io.timecoin.timenet.command.watch;

import io.timecoin.cli.Table;
import io.timecoin.cli.Terminal;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.text.RolloutText;
import io.timecoin.timenet.platform.NetworkClient;
import java.util.List;
import java.util.Optional;

/**
 * Prints the end of a command that has changed a network. On a terminal, the result and the next step come last, where
 * they stay on the screen. A pipe gets the whole report, which scripts parse.
 */
public record ResultPrinter(Terminal terminal, NetworkClient network) {
    /** Reports a network that has come up. */
    public void running() {
        printOverview();
        if (isShown()) {
            terminal.printText(summary());
        }
        terminal.printText(network.hint());
    }

    /** Reports a change that is held. The reason names the next step. */
    void held(String reason) {
        if (isShown()) {
            printOverview();
            terminal.printText(network.hint());
            terminal.print("");
            terminal.printErr(reason);
        } else {
            terminal.printErr(reason);
            printOverview();
            terminal.printText(network.hint());
        }
    }

    /** Reports the end of a rollout. On a terminal, its events have named each masternode already. */
    public void rolledOut(String result) {
        if (isShown()) {
            printSection(network.report().notices());
            terminal.printText(result);
            terminal.printText("next: timenet status shows the masternodes, timenet history the rollouts");
        } else {
            terminal.printText(result);
            network.report().print(terminal);
        }
    }

    private boolean isShown() {
        return terminal.width() != Table.UNLIMITED;
    }

    private void printOverview() {
        if (isShown()) {
            printSection(network.report().body(terminal.width()));
        } else {
            network.report().print(terminal);
            terminal.print("");
        }
    }

    private void printSection(List<String> lines) {
        if (!lines.isEmpty()) {
            terminal.printText(String.join("\n", lines));
        }
        terminal.print("");
    }

    private String summary() {
        TimeNetworkStatus status = network.status();
        String image = Optional.ofNullable(status.image()).map(" with "::concat).orElse("");
        String ready =
                Optional.ofNullable(status.masternodes())
                        .map(counts ->
                                ": %d of %s ready"
                                        .formatted(
                                                counts.ready(),
                                                RolloutText.nodes(network.desired().getSpec(), counts.desired())))
                        .orElse("");
        return "network %s is up%s%s".formatted(network.name(), image, ready);
    }
}
