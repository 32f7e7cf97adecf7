package io.timecoin.cli.context;

import io.timecoin.cli.CommandException;
import java.util.List;
import java.util.Optional;

/**
 * Selects the network that a command applies to.
 *
 * @param known the names of the existing networks
 * @param place their location, which follows "on" in messages
 */
public record NetworkSelector(List<String> known, String place) {
    /** The name used if {@code -n} is omitted and there is not exactly one network. */
    public static final String DEFAULT_NAME = "testnet";

    public NetworkSelector {
        known = List.copyOf(known);
    }

    /**
     * The network that is named, else the only one, else {@value #DEFAULT_NAME}.
     *
     * @throws CommandException if there is no such network
     */
    public String choose(Optional<String> name) {
        return find(name)
                .orElseThrow(() ->
                        CommandException.notFound(
                                "there is no network \"%s\" on %s (%s); timenet up creates one"
                                        .formatted(resolveName(name), place, describeKnown())));
    }

    /** Like {@link #choose}, but empty if there is no such network. */
    public Optional<String> find(Optional<String> name) {
        return Optional.of(resolveName(name)).filter(known::contains);
    }

    private String resolveName(Optional<String> name) {
        return name.orElseGet(() -> known.size() == 1 ? known.getFirst() : DEFAULT_NAME);
    }

    private String describeKnown() {
        return known.isEmpty() ? "there are none" : "there are: " + String.join(", ", known);
    }
}
