package io.timecoin.console.network;

import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import java.util.Comparator;
import java.util.List;

/** Sorts the names of masternodes, which have the form {@code POOL-ORDINAL}. */
final class MasternodeOrder {
    private MasternodeOrder() {}

    /** Orders by pool as the spec does, with dropped pools last, and then by ordinal: gold-2 comes before gold-10. */
    static Comparator<String> of(TimeNetworkSpec spec) {
        List<String> pools = spec.masternodes().stream().map(MasternodePool::name).toList();
        return Comparator.comparing((String name) -> !pools.contains(pool(name)))
                .thenComparingInt(name -> pools.indexOf(pool(name)))
                .thenComparing(MasternodeOrder::pool)
                .thenComparingInt(String::length)
                .thenComparing(Comparator.naturalOrder());
    }

    private static String pool(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('-')));
    }
}
