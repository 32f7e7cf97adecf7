package io.timecoin.timenet.state;

import static java.util.Objects.requireNonNullElse;

import io.timecoin.crds.v1alpha1.spec.Tier;

/**
 * Holds the desired state of a local masternode.
 *
 * @param slot its zero-based index in the network's port block; never changes
 * @param pool the name of its pool
 * @param tier its pool's tier, recorded because the pool may be removed from the spec; Free if the file omits it
 * @param ordinal its zero-based index in the pool
 * @param revision the stored revision that it runs, also after a crash; empty if it must not run
 */
public record Assignment(int slot, String pool, Tier tier, int ordinal, String revision) {
    public Assignment {
        tier = requireNonNullElse(tier, Tier.FREE);
    }

    public Assignment withRevision(String other) {
        return new Assignment(slot, pool, tier, ordinal, other);
    }
}
