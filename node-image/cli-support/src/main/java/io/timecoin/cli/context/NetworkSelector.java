package io.timecoin.cli.context;

import io.timecoin.cli.CommandException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Selects the network that a command applies to.
 *
 * @param known the names of the existing networks
 * @param place their location, which follows "on" in messages
 */
public record NetworkSelector(List<String> known, String place) {
    /** The name used if {@code -n} is omitted and there is not exactly one network. */
    public static final String DEFAULT_NAME = "testnet";

    /** A valid Kubernetes name, short enough to prefix the names of the masternodes. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?");

    public NetworkSelector {
        known = List.copyOf(known);
    }

    /**
     * Checks the name of a local network, which becomes the name of a folder.
     *
     * @throws CommandException if it is not valid
     */
    public static void checkName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw CommandException.badInput(
                    "\""
                            + name
                            + "\" is not a valid network name: at most 40 of a-z, 0-9 and -,"
                            + " beginning and ending with a letter or digit");
        }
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
