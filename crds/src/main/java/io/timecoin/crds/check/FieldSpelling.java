package io.timecoin.crds.check;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the field that a misspelt name stands for. */
final class FieldSpelling {
    /** A name may have one wrong character in this many; with more, the nearest field is usually unrelated. */
    private static final int CHARACTERS_PER_EDIT = 3;

    private FieldSpelling() {}

    static Optional<String> nearest(String written, Collection<String> known) {
        return known.stream()
                .filter(name -> Math.abs(name.length() - written.length()) <= allowedEdits(name))
                .filter(name -> edits(written, name) <= allowedEdits(name))
                .min(Comparator.comparingInt(name -> edits(written, name)));
    }

    private static int allowedEdits(String name) {
        return Math.max(1, name.length() / CHARACTERS_PER_EDIT);
    }

    /** The Levenshtein distance, ignoring case. */
    private static int edits(String written, String name) {
        String from = written.toLowerCase(Locale.ROOT);
        String to = name.toLowerCase(Locale.ROOT);
        int[] above = IntStream.rangeClosed(0, to.length()).toArray();
        for (int i = 1; i <= from.length(); i++) {
            int[] row = new int[above.length];
            row[0] = i;
            for (int j = 1; j < row.length; j++) {
                int replaced = above[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, Math.min(above[j], row[j - 1]) + 1);
            }
            above = row;
        }
        return above[to.length()];
    }
}
