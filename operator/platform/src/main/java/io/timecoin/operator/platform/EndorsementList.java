package io.timecoin.operator.platform;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the list of masternodes that a network's voters vote to seat. Nodes reload it when it changes. They find it
 * next to the peer list, so no setting names it: it is not part of a revision, and images without seats ignore it.
 */
public final class EndorsementList {
    /** The file name, in the directory of the peer list. */
    public static final String FILE = "endorsed.yaml";

    private EndorsementList() {}

    /**
     * The list, sorted so that the same masternodes give the same text.
     *
     * @param own node IDs of the network's masternodes, without its full nodes
     * @param others node IDs from {@code spec.endorse}
     */
    public static String render(List<String> own, List<String> others) {
        String entries =
                Stream.concat(own.stream(), others.stream())
                        .distinct()
                        .sorted()
                        .map("- id: \"%s\"\n"::formatted)
                        .collect(Collectors.joining());
        return entries.isEmpty() ? "[]\n" : entries;
    }
}
