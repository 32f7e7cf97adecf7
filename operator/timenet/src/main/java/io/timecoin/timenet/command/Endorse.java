package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.timenet.command.option.Interrupts;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.Platform;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet endorse}, which edits {@code spec.endorse}. */
@Command(
        name = "endorse",
        description = "Makes a network's voters vote to seat another owner's masternodes. Restarts nothing.")
final class Endorse extends NetworkCommand {

    @Parameters(
            arity = "1..*",
            paramLabel = "NODE_ID",
            description = "Node IDs, 64 hex digits each. Get them from the masternodes' owner.")
    private List<String> nodeIds = new ArrayList<>();

    @Option(names = "--withdraw", description = "Withdraw the endorsements. A masternode that has a seat keeps it.")
    private boolean withdraw;

    Endorse(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Platform platform) throws IOException {
        context.terminal().onInterrupt(Interrupts.UNCHANGED);
        List<String> ids = EndorsementChange.parse(nodeIds);
        NetworkClient client = platform.network(network.name());
        TimeNetwork desired = client.desired();
        EndorsementChange change =
                withdraw
                        ? EndorsementChange.withdraw(desired.getSpec(), client.status(), ids)
                        : EndorsementChange.endorse(desired.getSpec(), client.status(), ids);
        if (!change.endorsed().equals(desired.getSpec().endorse())) {
            context.terminal().onInterrupt("spec.endorse may have the change; it is safe to repeat the command");
            store(client, new ManifestLoader().withEndorsed(desired, change.endorsed()));
        }
        change.report().forEach(context.terminal()::printText);
        return ExitCode.OK.number();
    }

    /** Reads the spec back, because the API server silently drops fields that its CRD lacks. */
    private static void store(NetworkClient client, TimeNetwork wanted) throws IOException {
        client.change(wanted);
        if (client.desired().getSpec().endorse().isEmpty() && !wanted.getSpec().endorse().isEmpty()) {
            throw CommandException.failed(
                    "the cluster did not store spec.endorse; upgrade the operator and its CRD first");
        }
    }
}
