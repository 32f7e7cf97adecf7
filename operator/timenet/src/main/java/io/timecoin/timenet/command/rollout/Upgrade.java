package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.reconcile.KnownRules;
import io.timecoin.timenet.command.option.DryRun;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.command.plan.PlanPrinter;
import io.timecoin.timenet.command.watch.Outcome;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.ProposedChange;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code timenet upgrade}, which rolls out another image in waves. */
@Command(name = "upgrade", description = "Upgrades a network's masternodes to another image in gated waves.")
public final class Upgrade extends RolloutCommand {

    @Option(
            names = "--image",
            paramLabel = "NAME:TAG",
            description = "The image, such as time-node:1.8.1; built from this checkout if missing.")
    private Optional<String> option = Optional.empty();

    @Parameters(arity = "0..1", paramLabel = "IMAGE", description = "The image, in place of --image.")
    private Optional<String> argument = Optional.empty();

    @Option(names = "--dry-run", description = "Preview the change like timenet plan, with its exit codes.")
    private boolean dryRun;

    @Spec private CommandSpec spec = CommandSpec.create();

    public Upgrade(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Target target) throws IOException, InterruptedException {
        if (dryRun) {
            return new PlanPrinter(context, format).show("timenet upgrade", () -> propose(target));
        }
        requireOneImage();
        return super.run(target);
    }

    private ProposedChange propose(Target target) {
        requireOneImage();
        String image = option.or(() -> argument).orElseThrow();
        DryRun.noteUnused(context.terminal(), spec, "--timeout");
        NetworkClient running = target.network();
        running.noteIfStale(context.terminal());
        TimeNetwork known = running.desired();
        TimeNetwork wanted = new ManifestLoader().withImage(known, image);
        running.requireObtainable(ImageReference.parse(image));
        Optional<String> refusal = KnownRules.refusal(running.status(), image);
        if (refusal.isPresent()) {
            throw CommandException.failed(refusal.get());
        }
        return ProposedChange.of(Optional.of(known), wanted, running.forecast(wanted));
    }

    private void requireOneImage() {
        if (option.isPresent() == argument.isPresent()) {
            throw CommandException.badInput(
                    "name one image, as in timenet upgrade NAME:TAG; timenet image ls lists those that are built");
        }
    }

    @Override
    Outcome await(RolloutControl control) throws IOException, InterruptedException {
        String image = option.or(() -> argument).orElseThrow();
        NetworkClient running = control.network();
        // Refuses an invalid name before an image is built for it.
        TimeNetwork _ = new ManifestLoader().withImage(running.desired(), image);
        running.require(ImageReference.parse(image));
        TimeNetworkStatus status = running.status();
        boolean isWanted = running.desired().getSpec().image().equals(image);
        if (isWanted
                && image.equals(status.image())
                && status.failedRevision() == null
                && running.unmanagedReason().or(running::staleReason).isEmpty()) {
            control.context()
                    .terminal()
                    .print("network %s runs %s already: nothing to do".formatted(running.name(), image));
            return new Outcome.Done();
        }
        return control.changeImage(image);
    }
}
