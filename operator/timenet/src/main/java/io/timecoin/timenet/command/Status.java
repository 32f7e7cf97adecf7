package io.timecoin.timenet.command;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.Screen;
import io.timecoin.cli.Terminal.Capabilities;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.timenet.command.option.NetworkArgument;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.output.NetworkScreen;
import io.timecoin.timenet.platform.NetworkClient;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code timenet status}, which prints or watches a network's status. */
@Command(name = "status", description = "Shows a network's status and any unhealthy conditions.")
final class Status extends NetworkCommand {
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);
    private static final String CLEAR_SCREEN = "\u001b[H\u001b[2J";

    @Mixin private final NetworkArgument named = new NetworkArgument();

    @Option(
            names = {"-w", "--watch"},
            description = "Refresh every second.")
    private boolean watch;

    @Option(
            names = {"-o", "--output"},
            description = "text or json; json prints the whole TimeNetwork.")
    private Format format = Format.TEXT;

    Status(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Target target) throws InterruptedException {
        target.takeArgument(named.name());
        NetworkClient shown = target.network();
        if (watch && format == Format.TEXT && context.terminal().canRedraw()) {
            watch(shown);
        }
        ExitCode code = show(shown);
        while (watch && !context.terminal().out().checkError()) {
            Thread.sleep(REFRESH_INTERVAL);
            if (context.terminal().canRedraw()) {
                context.terminal().out().print(CLEAR_SCREEN);
            }
            code = show(shown);
        }
        return code.number();
    }

    /** Redraws the screen until the command is interrupted or the network is deleted. */
    private void watch(NetworkClient shown) throws InterruptedException {
        try (Screen screen = new Screen(context.terminal())) {
            while (true) {
                NetworkScreen view =
                        new NetworkScreen(
                                shown.name(),
                                shown.displayState(),
                                shown.effectiveStatus(),
                                context.clock().instant(),
                                shown.stoppedNodes(),
                                context.terminal()::withHints);
                screen.draw(view.lines(Screen.size(), context.terminal().capabilities() == Capabilities.COLOURED));
                Thread.sleep(REFRESH_INTERVAL);
            }
        }
    }

    private ExitCode show(NetworkClient shown) {
        switch (format) {
            case TEXT -> shown.report().print(context.terminal());
            case JSON -> context.terminal().print(TimeNetworkCodec.toJson(shown.resource()));
        }
        return shown.unmanagedReason().isEmpty() ? ExitCode.OK : ExitCode.NOT_FOUND;
    }
}
