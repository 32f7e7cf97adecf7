package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Terminal;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.timenet.output.StatusLines;
import io.timecoin.timenet.platform.NetworkClient;
import java.util.concurrent.Callable;

/** Adds the cause to a command that talks only to nodes: it sees a payment fail, but not the lost quorum behind it. */
record NetworkDiagnosis(Terminal terminal, NetworkClient network) {
    /** Runs a command and returns its exit code. If it fails, prints what is wrong with the network. */
    int explain(Callable<Integer> command) throws Exception {
        int code;
        try {
            code = command.call();
        } catch (CommandException failure) {
            if (failure.exitCode() == ExitCode.FAILED || failure.exitCode() == ExitCode.TIMED_OUT) {
                print();
            }
            throw failure;
        }
        if (code != ExitCode.OK.number()) {
            print();
        }
        return code;
    }

    private void print() {
        TimeNetworkStatus status = network.effectiveStatus();
        StatusLines.unhealthyConditions(status).forEach(terminal::printErr);
        StatusLines.diskWarning(status).ifPresent(terminal::printErr);
    }
}
