package io.timecoin.timenet.command.option;

import io.timecoin.cli.CommandException;
import io.timecoin.crds.v1alpha1.TimeSpan;
import io.timecoin.timenet.command.watch.WaitLimit;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --timeout} option, which limits how long a command waits. */
public final class TimeoutOption {
    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description =
                    "How long to wait, such as 90s or 10m. Default: 30m, or the rollout's deadline if that is later.")
    private Optional<String> text = Optional.empty();

    public WaitLimit limit() {
        try {
            return text.map(time -> new WaitLimit(TimeSpan.parse(time).duration(), true)).orElse(WaitLimit.DEFAULT);
        } catch (IllegalArgumentException e) {
            throw CommandException.badInput("--timeout: " + e.getMessage());
        }
    }
}
