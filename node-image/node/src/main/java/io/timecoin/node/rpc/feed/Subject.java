package io.timecoin.node.rpc.feed;

import io.timecoin.node.chain.Address;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The kinds of value by which a subscription filters notifications. */
enum Subject {
    ADDRESS("addresses"),
    /** A block hash, transaction ID or node ID. */
    ID("ids of 64 lower-case hex digits"),
    OUTPOINT("outpoints (txid:vout)");

    private static final Pattern HEX = Pattern.compile("[0-9a-f]{64}(?<vout>:(0|[1-9][0-9]{0,9}))?");

    private final String description;

    Subject(String description) {
        this.description = description;
    }

    String description() {
        return description;
    }

    /** Classifies a filter value; empty if it cannot match any notification. */
    static Optional<Subject> of(String text) {
        Matcher hex = HEX.matcher(text);
        if (hex.matches()) {
            return Optional.of(hex.group("vout") == null ? ID : OUTPOINT);
        }
        try {
            Address.parse(text);
            return Optional.of(ADDRESS);
        } catch (IllegalArgumentException notAnAddress) {
            return Optional.empty();
        }
    }
}
