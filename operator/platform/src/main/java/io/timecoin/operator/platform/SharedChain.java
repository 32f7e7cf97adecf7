package io.timecoin.operator.platform;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.Admission;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.ReclaimPolicy;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.ChainMemberStatus;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.SeatsStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.util.Optional;

/**
 * Determines from the spec and the stored status whether a network shares its chain with other owners. A shared chain
 * outlives the network, and may need its keys and its masternodes' locks.
 */
public record SharedChain(TimeNetworkSpec spec, Optional<ChainStatus> chain) {

    /** Uses the resource's own status. */
    public static SharedChain of(TimeNetwork network) {
        return new SharedChain(
                network.getSpec(), Optional.ofNullable(network.getStatus()).map(TimeNetworkStatus::chain));
    }

    /** Whether the network joined the chain, or other owners have voters or running standbys on it. */
    public boolean isShared() {
        return spec.chain().join() != null
                || chain.filter(known -> hasOtherVoters(known) || hasOtherStandbys(known)).isPresent();
    }

    /** Whether the chain has a masternode of this network, with or without a seat. */
    public boolean hasRegistered() {
        return chain.filter(known ->
                        known.registered() > 0 || known.masternodes().stream().anyMatch(ChainMemberStatus::here))
                .isPresent();
    }

    /** Returns the reclaim policy of a pool's volumes on Kubernetes. They hold locks that a shared chain may need. */
    public ReclaimPolicy reclaim(MasternodePool pool) {
        return pool.tier() != Tier.NONE && isShared()
                ? ReclaimPolicy.RETAIN
                : pool.storage().reclaimOn(spec.chain().network());
    }

    /** The list decides where it is complete: the status of release 1.0.0 has no count of the network's own. */
    private boolean hasOtherVoters(ChainStatus known) {
        if (known.masternodes().size() == known.members()) {
            return !known.masternodes().stream().allMatch(ChainMemberStatus::here);
        }
        SeatsStatus seats = known.seats();
        boolean isCounted = known.registered() > 0 || spec.deregistered();
        return isCounted && known.members() > (seats == null ? known.registered() : seats.held());
    }

    /** Under {@code Endorsed}, a registration alone makes nobody an owner. */
    private boolean hasOtherStandbys(ChainStatus known) {
        boolean needsEndorsement = spec.chain().admissionOrDefault() == Admission.ENDORSED;
        SeatsStatus seats = known.seats();
        return seats != null
                && seats.waiting().stream()
                        .filter(standby -> standby.endorsed() || !needsEndorsement)
                        .anyMatch(standby -> standby.live() && !standby.here());
    }
}
