package io.timecoin.operator.rollout.network;

import java.time.Instant;
import java.util.Collection;
import java.util.List;

/**
 * Holds one observation of all masternodes of a network.
 *
 * @param masternodes in the order of the spec's pools, then by ordinal; on a platform that can scale, also those that
 *     left the spec but still have a key
 * @param at when the last of them was polled
 */
public record Observation(
        List<Masternode> masternodes, RegistrationState registrations, Instant at) {
    public Observation {
        masternodes = List.copyOf(masternodes);
    }

    /** Returns a copy in which these masternodes are hibernated. */
    public Observation withHibernated(Collection<String> names) {
        return new Observation(
                masternodes.stream()
                        .map(one -> names.contains(one.name()) ? one.asHibernated() : one)
                        .toList(),
                registrations,
                at);
    }

    /** Creates an observation for a platform that cannot scale. */
    public Observation(List<Masternode> masternodes, Instant at) {
        this(masternodes, RegistrationState.NONE, at);
    }
}
