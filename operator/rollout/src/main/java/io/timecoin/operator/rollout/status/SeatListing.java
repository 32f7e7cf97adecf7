package io.timecoin.operator.rollout.status;

import io.timecoin.crds.v1alpha1.status.SeatsStatus;
import io.timecoin.crds.v1alpha1.status.StandbyStatus;
import io.timecoin.node.status.Seats;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Builds {@code status.chain.seats}. */
final class SeatListing {
    /** Anybody can register standbys, and the status must stay small: at most about 15 kB. */
    private static final int MAX_STANDBYS = 50;

    /** A flood of registrations pushes out none that the owner cares about. */
    private static final Comparator<StandbyStatus> MOST_RELEVANT_FIRST =
            Comparator.comparing(StandbyStatus::here)
                    .thenComparing(StandbyStatus::endorsed)
                    .thenComparing(StandbyStatus::live)
                    .reversed();

    private SeatListing() {}

    /**
     * The seats; empty on a closed chain and before rule set 3.
     *
     * @param endorsed the node IDs of {@code spec.endorse}
     */
    static Optional<SeatsStatus> of(Network network, List<String> endorsed) {
        if (!network.seats().isByMotion()) {
            return Optional.empty();
        }
        Map<String, String> own =
                network.matching(network::isStandby)
                        .collect(Collectors.toMap(one -> network.nodeId(one).orElseThrow(), Masternode::name));
        List<StandbyStatus> all =
                network.seats().standbys().stream()
                        .map(one -> toStatus(network, one, own, endorsed))
                        .sorted(MOST_RELEVANT_FIRST)
                        .toList();
        return Optional.of(
                new SeatsStatus(
                        network.seatsHeld(),
                        all.size(),
                        (int) all.stream().filter(one -> one.live() && !one.endorsed()).count(),
                        all.stream().limit(MAX_STANDBYS).toList()));
    }

    /** Builds one entry; {@code own} maps the node IDs of the network's standbys to their names. */
    private static StandbyStatus toStatus(
            Network network, Seats.Standby standby, Map<String, String> own, List<String> endorsed) {
        boolean here = own.containsKey(standby.nodeId());
        return new StandbyStatus(
                standby.nodeId(),
                own.getOrDefault(standby.nodeId(), standby.name()),
                here,
                network.seats().isAtHead(standby.nodeId()),
                here || standby.unseated() || endorsed.contains(standby.nodeId()),
                standby.unseated());
    }
}
