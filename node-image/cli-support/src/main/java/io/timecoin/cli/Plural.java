package io.timecoin.cli;

/** Puts a count before a regular English noun. */
public final class Plural {
    private Plural() {}

    /** Returns "1 coin", "2 coins", "0 addresses" or "3 entries". */
    public static String of(long count, String noun) {
        if (count == 1) {
            return "1 " + noun;
        }
        if (noun.matches(".*[^aeiou]y")) {
            return count + " " + noun.substring(0, noun.length() - 1) + "ies";
        }
        return count + " " + noun + (noun.matches(".*(s|x|ch|sh)") ? "es" : "s");
    }
}
