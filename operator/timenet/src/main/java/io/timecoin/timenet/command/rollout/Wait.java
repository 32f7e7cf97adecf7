package io.timecoin.timenet.command.rollout;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.timecoin.api.text.CheckedOutput;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.command.watch.Outcome;
import io.timecoin.timenet.command.watch.WaitCondition;
import io.timecoin.timenet.kubernetes.ClusterFailures;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code timenet wait}, which follows a change that another client made. */
@Command(
        name = "wait",
        description =
                "Waits until a network runs its latest spec, or until the rollout is held or has"
                        + " failed. Changes nothing.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:complete",
            "1:failed: rolled back, aborted, or the spec cannot be applied",
            "2:invalid input",
            "3:there is no such network, it is down or being deleted, or the cluster returns an error",
            "4:timed out; the change continues in the background",
            "5:the spec names another image than --image",
            CheckedOutput.EXIT_CODE_HELP,
            Wait.HELD + ":held, such as for a promotion, a maintenance window or hibernation",
        })
public final class Wait extends NamedRolloutCommand {
    /** The first code without a meaning in other commands. Those that make a change exit with 0 at a hold. */
    static final int HELD = 7;

    @Option(
            names = "--image",
            paramLabel = "NAME:TAG",
            description = "Exit with 5 if the spec names another image, instead of following it.")
    private Optional<String> image = Optional.empty();

    public Wait(CliContext context) {
        super(context);
    }

    /** An error of the API server says nothing about the rollout, which a pipeline would revert on exit code 1. */
    @Override
    protected int run(Target target) throws IOException, InterruptedException {
        try {
            return super.run(target);
        } catch (KubernetesClientException e) {
            String message = String.valueOf(ClusterFailures.explain(e).getMessage());
            throw new CommandException(ExitCode.NOT_FOUND, message, e);
        }
    }

    @Override
    Outcome await(RolloutControl control) throws InterruptedException {
        image.ifPresent(name -> CommandException.validate("--image: ", () -> ImageReference.parse(name)));
        return control.follow(image.map(WaitCondition::image).orElseGet(WaitCondition::latestSpec));
    }

    @Override
    boolean isReadOnly() {
        return true;
    }

    @Override
    int exitCodeOfHold() {
        return HELD;
    }
}
