package io.timecoin.timenet.local.state;

import io.timecoin.cli.CommandException;
import io.timecoin.operator.rollout.text.MessageText;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.net.Inet6Address;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The public host name or address of a local network. A masternode reads it when it starts. */
public record AdvertisedHost(NetworkFolder network) {
    private static final Pattern NAME_OR_IPV4 = Pattern.compile("[\\w.-]+");

    /**
     * Stores the host.
     *
     * @return what is left to do, if masternodes run that do not use it yet
     * @throws CommandException if the text is no host
     */
    public Optional<String> set(String text) {
        String host = parse(text.strip());
        NodeFiles.writeIfChanged(network.advertised(), host);
        long storedAt = network.advertised().toFile().lastModified();
        List<String> outdated =
                network.nodes().stream()
                        .filter(node -> node.running().isPresent())
                        // The file is written at each start. The record's own time can be a second
                        // off.
                        .filter(node -> node.startingFile().toFile().lastModified() <= storedAt)
                        .map(NodeFolder::name)
                        .toList();
        return outdated.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s is not advertised yet: %s must restart first. Run timenet stop NODE and timenet start NODE for one at a time, or timenet down -n %s and timenet up -n %s"
                                .formatted(host, MessageText.abbreviate(outdated), network.name(), network.name()));
    }

    private static String parse(String text) {
        if (NAME_OR_IPV4.matcher(text).matches()) {
            return text;
        }
        try {
            Inet6Address.ofLiteral(text);
            return text.replaceAll("[\\[\\]]", "");
        } catch (IllegalArgumentException e) {
            throw CommandException.badInput(
                    "--advertise \"%s\" is not a host: give a name or an address without a port, such as seed.example"
                            .formatted(text));
        }
    }
}
