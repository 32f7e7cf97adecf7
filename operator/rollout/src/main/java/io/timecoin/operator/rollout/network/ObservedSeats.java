package io.timecoin.operator.rollout.network;

import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.StandbyStatus;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.Seats;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the standbys (masternodes registered without a seat) that the network's own nodes report. Before rule set 3,
 * on a closed chain, every registered masternode votes and there are no standbys.
 */
public final class ObservedSeats {
    /** The maximum number of voters. */
    public static final int MAX_SEATS = 100;

    /** No voter loses its seat for silence if fewer would remain. */
    static final int MIN_SEATS_AFTER_UNSEATING = 4;

    private final Optional<Seats> head;
    private final Optional<String> frozenUntil;
    private final Set<String> ownStandbys;
    private final Set<String> atHead = new HashSet<>();
    private final Set<String> seenAtHead = new HashSet<>();
    private final Map<String, Instant> heartbeats = new HashMap<>();

    /**
     * Collects the standbys from {@code head}, the status with the highest block, or from the stored status {@code
     * known} while no node responds. {@code nameById} has the network's own masternodes.
     */
    ObservedSeats(
            Optional<NodeStatus> head,
            Collection<NodeStatus> answers,
            Map<String, String> nameById,
            Optional<ChainStatus> known) {
        this.head = head.map(NodeStatus::seats);
        this.frozenUntil = answers.stream().flatMap(answer -> answer.seats().frozenUntil().stream()).findFirst();
        Stream<String> ids =
                head.isPresent()
                        ? standbys().stream().map(Seats.Standby::nodeId)
                        : known.map(ChainStatus::seats).stream()
                                .flatMap(seats -> seats.waiting().stream())
                                .map(StandbyStatus::nodeId);
        ownStandbys = ids.flatMap(id -> Stream.ofNullable(nameById.get(id))).collect(Collectors.toUnmodifiableSet());
        answers.forEach(this::addReports);
    }

    private void addReports(NodeStatus witness) {
        for (Seats.Standby seen : witness.seats().standbys()) {
            if (seen.nodeId().equals(witness.nodeId())) {
                if (witness.synced()) {
                    atHead.add(seen.nodeId());
                }
                continue;
            }
            if (seen.atHead()) {
                seenAtHead.add(seen.nodeId());
                atHead.add(seen.nodeId());
            }
            seen.lastHeartbeat()
                    .ifPresent(at ->
                            heartbeats.merge(seen.nodeId(), at, (one, other) -> one.isAfter(other) ? one : other));
        }
    }

    /** Node IDs of the voters and the standbys that a node reports. */
    static Stream<String> registeredIds(NodeStatus answer) {
        return Stream.concat(
                answer.consensus().members().stream().map(NodeStatus.MemberActivity::nodeId),
                answer.seats().standbys().stream().map(Seats.Standby::nodeId));
    }

    /** Whether motions give and take seats: on an open chain from rule set 3 on. False while no node answers. */
    public boolean isByMotion() {
        return head.filter(Seats::byMotion).isPresent();
    }

    /** What an own voter waits for before it supports any change of seats, if one does. */
    public Optional<String> frozenUntil() {
        return frozenUntil;
    }

    /** The standbys of all owners; none while no node answers. */
    public List<Seats.Standby> standbys() {
        return head.map(Seats::standbys).orElse(List.of());
    }

    /** The standby with this node ID. */
    public Optional<Seats.Standby> standby(String nodeId) {
        return head.flatMap(seats -> seats.standby(nodeId));
    }

    /** Whether the network's masternode of this name is a standby. */
    boolean isStandby(String name) {
        return ownStandbys.contains(name);
    }

    /** Whether a standby follows the chain, by its own answer or by the heartbeats that own voters receive. */
    public boolean isAtHead(String nodeId) {
        return atHead.contains(nodeId);
    }

    /** Whether the heartbeats that own voters receive show that a standby follows the chain. */
    public boolean isSeenAtHead(String nodeId) {
        return seenAtHead.contains(nodeId);
    }

    /** Whether another own node received a heartbeat of a standby after this time. */
    public boolean wasHeardSince(String nodeId, Instant time) {
        return heartbeats.getOrDefault(nodeId, Instant.MIN).isAfter(time);
    }

    /**
     * Whether this is a standby that has not lost a seat for silence, which would cost it an hour at the head first.
     */
    boolean isNewcomer(String nodeId) {
        return standby(nodeId).filter(one -> !one.unseated()).isPresent();
    }
}
