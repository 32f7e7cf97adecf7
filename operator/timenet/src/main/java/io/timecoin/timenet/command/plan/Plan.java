package io.timecoin.timenet.command.plan;

import io.timecoin.cli.Format;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.ManifestArgument;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.command.option.Target;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code timenet plan}, which previews a change without applying it. */
@Command(
        name = "plan",
        description =
                "Previews timenet up: which masternodes are created, restarted and removed, the"
                        + " waves, the estimated duration, and what cannot be rolled back.",
        exitCodeOnInvalidInput = 1,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:no changes",
            "1:failed, or the file is invalid",
            "2:there are changes",
            "3:there is no such network or image",
            "6:the plan could not be written",
        })
public final class Plan extends NetworkCommand {

    @Mixin private final ManifestArgument file = new ManifestArgument();

    @Option(
            names = {"-o", "--output"},
            description = "text or json.")
    private Format format = Format.TEXT;

    public Plan(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Target target) {
        return new PlanPrinter(context, format).show("timenet up", () -> PlanPrinter.propose(context, target, file));
    }
}
