package io.timecoin.node.settings;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes the file that names the voters which a node's owner has given up, one node ID on each line. Nodes expect it
 * beside their endorsements. Its path is not a setting, because a changed setting restarts nodes.
 */
public final class LostList {
    public static final String FILE = "lost.txt";

    private LostList() {}

    /** Returns the file's content for these node IDs, in hexadecimal digits. */
    public static String render(List<String> ids) {
        return ids.stream().map(id -> id + "\n").collect(Collectors.joining());
    }
}
