package io.timecoin.timenet.command;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.Table;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.platform.NetworkClient;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code timenet ls}, which lists the networks on a platform. */
@Command(name = "ls", description = "Lists the local networks, or those of a cluster.")
final class ListNetworks implements Callable<Integer> {
    private final CliContext context;
    @Mixin private final PlatformOption on = new PlatformOption();

    @Option(
            names = {"-o", "--output"},
            description = "text or json.")
    private Format format = Format.TEXT;

    /** One network, also as JSON; an unknown version is empty. */
    record Listed(String network, String phase, String version, String where) {
        static Listed of(NetworkClient network) {
            return new Listed(
                    network.name(),
                    network.displayState(),
                    Objects.requireNonNullElse(network.status().version(), ""),
                    network.location());
        }

        List<String> row() {
            return List.of(network, phase, version.isEmpty() ? "-" : version, where);
        }
    }

    ListNetworks(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (Target target = Target.of(context, on, Optional.empty())) {
            List<Listed> all = target.platform().networks().stream().map(Listed::of).toList();
            switch (format) {
                case TEXT ->
                        new Table(
                                        List.of("NETWORK", "PHASE", "VERSION", "WHERE"),
                                        all.stream().map(Listed::row).toList())
                                .print(context.terminal());
                case JSON -> context.terminal().print(StateFiles.toJson(all));
            }
        }
        return ExitCode.OK.number();
    }
}
