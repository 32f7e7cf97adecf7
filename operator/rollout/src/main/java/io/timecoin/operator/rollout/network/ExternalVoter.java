package io.timecoin.operator.rollout.network;

import java.util.Optional;

/**
 * A voter that another owner runs, as this network's nodes see it. The node ID identifies it; names are not unique
 * across owners.
 *
 * @param live whether an own node is connected to it or, if no own node votes, hears of it through peers
 * @param version the version that it reports, if an own node is connected to it
 * @param waitsToStop why it is delaying its shutdown, as a sentence fragment
 */
public record ExternalVoter(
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
