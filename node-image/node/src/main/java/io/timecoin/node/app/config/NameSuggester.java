package io.timecoin.node.app.config;

import java.util.List;
import java.util.Optional;

/** Suggests the known name that a misspelled one probably means. */
final class NameSuggester {
    private NameSuggester() {}

    /** Finds a known name that differs only in case, or by one wrong, missing, extra or transposed letter. */
    static Optional<String> of(String name, List<String> known) {
        return known.stream().filter(candidate -> isOneEditAway(name, candidate)).findFirst();
    }

    private static boolean isOneEditAway(String written, String meant) {
        int shorter = Math.min(written.length(), meant.length());
        int start = 0;
        while (start < shorter && same(written.charAt(start), meant.charAt(start))) {
            start++;
        }
        int end = 0;
        while (end < shorter - start
                && same(written.charAt(written.length() - 1 - end), meant.charAt(meant.length() - 1 - end))) {
            end++;
        }
        String wrong = written.substring(start, written.length() - end);
        String right = meant.substring(start, meant.length() - end);
        boolean oneLetter = Math.max(wrong.length(), right.length()) <= 1;
        boolean swapped = wrong.length() == 2 && new StringBuilder(wrong).reverse().toString().equalsIgnoreCase(right);
        return oneLetter || swapped;
    }

    private static boolean same(char one, char other) {
        return Character.toLowerCase(one) == Character.toLowerCase(other);
    }
}
