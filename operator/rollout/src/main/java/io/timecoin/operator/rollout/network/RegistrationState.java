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
public record RegistrationState(
        Map<String, String> nodeIds, Map<String, RegistrationBlocker> obstacles, boolean isPossible) {
    /** The state of a platform that cannot scale. */
    public static final RegistrationState NONE = new RegistrationState(Map.of(), Map.of(), false);

    public RegistrationState {
        nodeIds = Map.copyOf(nodeIds);
        obstacles = Map.copyOf(obstacles);
    }

    /** Creates the state of a platform that can scale, provided that it knows any node ID. */
    public RegistrationState(Map<String, String> nodeIds, Map<String, RegistrationBlocker> obstacles) {
        this(nodeIds, obstacles, !nodeIds.isEmpty());
    }

    public Optional<String> nodeId(Masternode masternode) {
        return Optional.ofNullable(nodeIds.get(masternode.name()));
    }

    public Optional<RegistrationBlocker> blocker(String masternode) {
        return Optional.ofNullable(obstacles.get(masternode));
    }
}
