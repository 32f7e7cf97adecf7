package io.timecoin.node.rpc.feed;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The topics that a client can subscribe to. */
public enum Topic {
    /** Each block as it becomes the head. */
    BLOCKS,
    /** Each transaction as it enters this node's mempool, is dropped from it, or is confirmed in a block. */
    TRANSACTIONS,
    /** Each transaction as it becomes final. */
    FINALITY,
    /** Each output as its state changes. */
    UTXOS,
    /** Masternodes that double-sign. */
    MASTERNODES;

    /** Returns the name used in calls. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the kinds of subject that its notifications can be filtered by. */
    List<Subject> subjects() {
        return switch (this) {
            case BLOCKS, TRANSACTIONS, FINALITY -> List.of(Subject.ADDRESS, Subject.ID);
            case UTXOS -> List.of(Subject.ADDRESS, Subject.OUTPOINT);
            case MASTERNODES -> List.of(Subject.ID);
        };
    }

    static Optional<Topic> ofWireName(String name) {
        return Arrays.stream(values()).filter(topic -> topic.wireName().equals(name)).findFirst();
    }

    /** Returns all topic names, for error messages. */
    static String names() {
        return Arrays.stream(values()).map(Topic::wireName).collect(Collectors.joining(", "));
    }
}
