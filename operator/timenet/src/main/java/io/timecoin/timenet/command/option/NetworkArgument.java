package io.timecoin.timenet.command.option;

import java.util.Optional;
import picocli.CommandLine.Parameters;

/** The {@code NAME} argument of a command that takes no other, in place of {@code -n}. */
public final class NetworkArgument {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "The network, as with -n.")
    private Optional<String> name = Optional.empty();

    public Optional<String> name() {
        return name;
    }
}
