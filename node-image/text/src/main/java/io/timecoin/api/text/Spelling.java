package io.timecoin.api.text;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the names that a mistyped word may stand for. */
public final class Spelling {
    /** More choices than this are no suggestion. */
    private static final int MAX_SUGGESTIONS = 3;

    /** A shorter word is the beginning of too many names. */
    private static final int MIN_PREFIX = 3;

    /** From this length, a word may have two mistakes and not one. */
    private static final int LONG_WORD = 7;

    private static final int MAX_EDITS = 2;

    private Spelling() {}

    /** Returns the closest names, or else those that begin with the word; none if no name is close. */
    public static List<String> closest(String typed, Collection<String> names) {
        String word = plain(typed);
        int allowed = word.length() >= LONG_WORD ? MAX_EDITS : 1;
        int least = names.stream().mapToInt(name -> distance(word, plain(name))).min().orElse(0);
        return names.stream()
                .filter(name ->
                        (least <= allowed && least < word.length())
                                ? distance(word, plain(name)) == least
                                : word.length() >= MIN_PREFIX && plain(name).startsWith(word))
                .distinct()
                .limit(MAX_SUGGESTIONS)
                .toList();
    }

    /** Returns the first name that differs only in case, or by one wrong, missing, extra or swapped letter. */
    public static Optional<String> withinOneEdit(String typed, Collection<String> names) {
        return names.stream()
                .filter(name -> distance(typed.toLowerCase(Locale.ROOT), name.toLowerCase(Locale.ROOT)) <= 1)
                .findFirst();
    }

    private static String plain(String word) {
        return word.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }

    /**
     * The optimal string alignment distance: insertions, deletions, substitutions and swaps of neighbours. It is exact
     * only up to {@link #MAX_EDITS}, so that a word of any length is cheap.
     */
    private static int distance(String a, String b) {
        if (Math.abs(a.length() - b.length()) > MAX_EDITS) {
            return MAX_EDITS + 1;
        }
        int[][] cost = new int[a.length() + 1][];
        cost[0] = IntStream.rangeClosed(0, b.length()).toArray();
        for (int i = 1; i <= a.length(); i++) {
            cost[i] = new int[b.length() + 1];
            cost[i][0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int substituted = cost[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                cost[i][j] = Math.min(substituted, Math.min(cost[i - 1][j], cost[i][j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    cost[i][j] = Math.min(cost[i][j], cost[i - 2][j - 2] + 1);
                }
            }
        }
        return cost[a.length()][b.length()];
    }
}
