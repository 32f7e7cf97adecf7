package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.timenet.command.option.Interrupts;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.platform.NetworkClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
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
    protected int run(Target target) throws IOException {
        context.terminal().onInterrupt(Interrupts.UNCHANGED);
        List<String> ids = EndorsementChange.parse(nodeIds);
        NetworkClient client = target.networkToChange();
        TimeNetworkStatus status = client.status();
        client.noteIfStale(context.terminal());
        Function<TimeNetwork, EndorsementChange> changeOf =
                known ->
                        withdraw
                                ? EndorsementChange.withdraw(known.getSpec(), status, ids)
                                : EndorsementChange.endorse(known.getSpec(), status, ids);
        TimeNetwork desired = client.desired();
        EndorsementChange change = changeOf.apply(desired);
        if (!change.endorsed().equals(desired.getSpec().endorse())) {
            context.terminal().onInterrupt("spec.endorse may have the change; it is safe to repeat the command");
            TimeNetwork stored =
                    client.change(known -> new ManifestLoader().withEndorsed(known, changeOf.apply(known).endorsed()));
            if (!withdraw && stored.getSpec().endorse().isEmpty()) {
                throw CommandException.failed(
                        "the cluster did not store spec.endorse; upgrade the operator and its CRD first");
            }
        }
        change.report().forEach(context.terminal()::printText);
        return ExitCode.OK.number();
    }
}
