package io.timecoin.operator.rollout.network;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import java.time.Instant;
import java.util.Objects;

/** Dates the genesis of a new chain. */
public final class GenesisTime {
    private GenesisTime() {}

    /**
     * Returns {@code chain.genesisTime}, or else a slot boundary so far back that the blocks which the first start must
     * show are due at once.
     */
    public static Instant of(TimeNetworkSpec spec, Instant created) {
        long interval = spec.chain().blockInterval().duration().toSeconds();
        long slot = created.getEpochSecond() / interval - spec.rollout().gates().blocks().minAdvance();
        return Objects.requireNonNullElse(spec.chain().genesisTime(), Instant.ofEpochSecond(slot * interval));
    }
}
