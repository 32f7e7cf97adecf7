package io.timecoin.operator.rollout.text;

import io.timecoin.crds.v1alpha1.spec.ChainNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats values for human-readable messages. */
public final class MessageText {
    /** The most names that a message lists; the rest are counted. */
    private static final int MAX_NAMES = 5;

    /** The length of an abbreviated hash. */
    private static final int SHORT_HASH = 8;

    private MessageText() {}

    /** Joins the first few names with commas, and counts the rest. */
    public static String abbreviate(List<String> names) {
        String shown = names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "));
        return names.size() <= MAX_NAMES ? shown : shown + " and " + (names.size() - MAX_NAMES) + " more";
    }

    /** Formats a duration in seconds with one decimal, or from two minutes on in minutes and seconds. */
    public static String of(Duration duration) {
        if (duration.toSeconds() >= 120) {
            return duration.toMinutes() + "m" + duration.toSecondsPart() + "s";
        }
        return String.format(Locale.ROOT, "%.1fs", duration.toMillis() / 1_000.0);
    }

    /** Formats a duration in whole seconds, or from two minutes on in minutes, or from two hours on in hours. */
    public static String roughly(Duration duration) {
        if (duration.toMinutes() < 2) {
            return Math.max(0, duration.toSeconds()) + " s";
        }
        return duration.toHours() < 2 ? duration.toMinutes() + " min" : duration.toHours() + " h";
    }

    /** Returns the network name that nodes use. */
    public static String of(ChainNetwork network) {
        return switch (network) {
            case TESTNET -> "Testnet";
            case MAINNET -> "Mainnet";
        };
    }

    /** The first digits of a hash. */
    public static String shortHash(String hash) {
        return hash.substring(0, Math.min(SHORT_HASH, hash.length()));
    }

    /** A number with its noun, e.g. {@code 1 masternode}, {@code 2 masternodes}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
