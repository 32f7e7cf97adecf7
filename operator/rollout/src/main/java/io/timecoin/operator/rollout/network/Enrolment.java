package io.timecoin.operator.rollout.network;

import java.util.Map;
import java.util.Optional;

/**
 * Holds the platform's state of registering masternodes on the chain.
 *
 * @param nodeIds node IDs by masternode name
 * @param obstacles the reasons that block a registration or deregistration, by masternode name
 * @param isPossible whether masternodes can join and leave on this platform
 */
public record Enrolment(
        Map<String, String> nodeIds, Map<String, Obstacle> obstacles, boolean isPossible) {
    /** The state of a platform that cannot scale. */
    public static final Enrolment NONE = new Enrolment(Map.of(), Map.of(), false);

    public Enrolment {
        nodeIds = Map.copyOf(nodeIds);
        obstacles = Map.copyOf(obstacles);
    }

    /** Creates the state of a platform that can scale, provided that it knows any node ID. */
    public Enrolment(Map<String, String> nodeIds, Map<String, Obstacle> obstacles) {
        this(nodeIds, obstacles, !nodeIds.isEmpty());
    }

    public Optional<String> nodeId(Masternode masternode) {
        return Optional.ofNullable(nodeIds.get(masternode.name()));
    }

    public Optional<Obstacle> obstacle(String masternode) {
        return Optional.ofNullable(obstacles.get(masternode));
    }
}
