package io.timecoin.operator.rollout.network;

import java.util.Optional;

/**
 * A voter of the chain that somebody else runs, as one's own nodes see it. Its node id tells who it is: the name is for
 * people, and others may use the same.
 *
 * @param live whether one of one's own nodes is connected with it, or hears of it if none of them votes
 * @param version what it says that it runs, where one is connected with it
 * @param waitsToStop what it waits for, if it was told to stop; a part of a sentence
 */
public record Outsider(
        String nodeId,
        String name,
        boolean live,
        Optional<String> version,
        long lastSigned,
        Optional<String> waitsToStop) {

    /** Its name and the start of its node ID, such as {@code gold-0 (5f2b8c1a)}. */
    public String label() {
        return "%s (%.8s)".formatted(name, nodeId);
    }
}
