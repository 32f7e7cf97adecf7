package io.timecoin.node.settings;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Reads and writes the file of accepted recovery IDs, one per line, which nodes expect next to their peers file. Its
 * path is not a setting, because a changed setting restarts nodes.
 */
public final class RecoveryList {

    public static final String FILE = "recoveries.txt";

    private RecoveryList() {}

    public static String render(List<String> ids) {
        return ids.stream().map(id -> id + "\n").collect(Collectors.joining());
    }

    /** Returns the IDs in a file without validating them. Blank lines are skipped. */
    public static List<String> parse(String text) {
        return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }
}
