package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.console.Console;
import io.timecoin.timenet.command.option.NetworkArgument;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.kubernetes.ForwardedConsole;
import io.timecoin.timenet.kubernetes.KubernetesPlatform;
import io.timecoin.timenet.local.ConsoleView;
import io.timecoin.timenet.local.ServedConsole;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code timenet console}, which prints the web console's URL and forwards or serves it if needed. */
@Command(
        name = "console",
        description =
                "Prints the address of a network's web console. It includes a key that allows "
                        + "pausing and rolling back rollouts. For a cluster, forwards the port until "
                        + "interrupted.")
final class ShowConsole extends NetworkCommand {

    @Mixin private final NetworkArgument named = new NetworkArgument();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Also serve the console on this port until interrupted, even if the network is down.")
    private Optional<Integer> port = Optional.empty();

    ShowConsole(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Target target) throws IOException, InterruptedException {
        target.takeArgument(named.name());
        if (target.platform() instanceof KubernetesPlatform cluster) {
            forward(cluster, target.network());
        } else {
            showLocal(target.localNetwork().folder());
        }
        return ExitCode.OK.number();
    }

    private void forward(KubernetesPlatform cluster, NetworkClient network) throws IOException, InterruptedException {
        try (ForwardedConsole console = cluster.console(network, port.orElse(0))) {
            context.terminal().print(console.address().toString());
            awaitInterrupt();
        }
    }

    /** Returns at once if the address could not be written: nobody can use the console without it. */
    private void awaitInterrupt() throws InterruptedException {
        if (!context.terminal().outFailed()) {
            new CountDownLatch(1).await();
        }
    }

    private void showLocal(NetworkFolder shown) throws InterruptedException {
        if (port.isPresent()) {
            serve(shown, port.get());
            return;
        }
        context.terminal().print(ServedConsole.addressWithKey(shown).orElseThrow(() -> notServed(shown)).toString());
    }

    private static CommandException notServed(NetworkFolder network) {
        return CommandException.notFound(
                "network %s has no console while it is down: start it with timenet up -n %s, or pass --port to serve a console anyway"
                        .formatted(network.name(), network.name()));
    }

    private void serve(NetworkFolder network, int chosen) throws InterruptedException {
        String key = Console.newKey();
        try (Console console = Console.start(new ConsoleView(context, network), chosen, key, context.clock())) {
            context.terminal().print(Console.addressWithKey(console.address().getPort(), key).toString());
            awaitInterrupt();
        } catch (IOException | IllegalArgumentException e) {
            throw CommandException.badInput(
                    "port %d is unavailable: %s; choose another one".formatted(chosen, e.getMessage()));
        }
    }
}
