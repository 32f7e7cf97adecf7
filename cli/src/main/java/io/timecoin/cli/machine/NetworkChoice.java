package io.timecoin.cli.machine;

import io.timecoin.cli.CommandException;
import java.util.List;
import java.util.Optional;

/**
 * Selects the network that a command applies to.
 *
 * @param known the names of the existing networks
 * @param place their location, which follows "on" in messages
 */
public record NetworkChoice(List<String> known, String place) {
    /** The name used if {@code -n} is omitted and there is not exactly one network. */
    public static final String DEFAULT_NAME = "testnet";

    public NetworkChoice {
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
                                        .formatted(meant(name), place, inWords())));
    }

    /** Like {@link #choose}, but empty if there is no such network. */
    public Optional<String> find(Optional<String> name) {
        return Optional.of(meant(name)).filter(known::contains);
    }

    private String meant(Optional<String> name) {
        return name.orElseGet(() -> known.size() == 1 ? known.getFirst() : DEFAULT_NAME);
    }

    private String inWords() {
        return known.isEmpty() ? "there are none" : "there are: " + String.join(", ", known);
    }
}
