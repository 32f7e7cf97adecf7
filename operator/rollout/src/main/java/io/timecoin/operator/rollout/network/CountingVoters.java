package io.timecoin.operator.rollout.network;

import io.timecoin.node.status.NodeStatus;
import java.util.List;
import java.util.stream.Stream;

/**
 * The voters that {@linkplain NodeStatus#counts count} towards a quorum for payments. The live ones, which {@link
 * Network} counts, also include those that only sign blocks.
 */
public record CountingVoters(Network network) {
    /** The digits of a node ID that name another owner's voter, whose name need not be unique. */
    private static final int ID_DIGITS = 12;

    /** Counts those of all owners. A live voter of another owner counts, because it cannot be polled. */
    public int count() {
        return network.live() - network.count(this::signsOnly);
    }

    /** Whether they are a quorum. */
    public boolean areQuorum() {
        return count() >= network.quorum().votes();
    }

    /** Returns how many more voters may stop. If payments have stopped already, only the blocks are left to protect. */
    public int spare() {
        return (areQuorum() ? count() : network.live()) - network.quorum().votes();
    }

    /** Whether this is a voter that counts. */
    public boolean contains(Masternode masternode) {
        return network.isVoter(masternode) && network.isLive(masternode) && !signsOnly(masternode);
    }

    /** Returns the own voters that have caught up and do not count, apart from those that are only starting. */
    public List<Masternode> withheld() {
        return network.masternodes(one ->
                network.isVoter(one)
                        && (signsOnly(one) || network.liveness(one) == NodeLiveness.ABSTAINING)
                        && network.statusOf(one)
                                .filter(status -> status.signsBlocks() || VoterState.lacksRecord(status))
                                .filter(status -> !VoterState.isStarting(status))
                                .isPresent());
    }

    /** Decides what the owner must do about the voters that do not count. */
    public Remedy remedy() {
        // A voter whose node ID is unknown is among the others.
        Stream<Remedy.Seat> own =
                network.matching(one ->
                                network.isVoter(one) && (network.head().isEmpty() || network.nodeId(one).isPresent()))
                        .map(one -> new Remedy.Seat(one.name(), stateOf(one)));
        Stream<Remedy.Seat> lost =
                network.lostVoters().stream().map(one -> new Remedy.Seat(one.name(), VoterState.GONE));
        Stream<Remedy.Seat> others =
                network.externalVoters().stream()
                        .map(one ->
                                new Remedy.Seat(
                                        one.nodeId().substring(0, Math.min(ID_DIGITS, one.nodeId().length())),
                                        one.live() ? VoterState.WHOLE : VoterState.GONE));
        List<Remedy.Seat> seats = Stream.of(own, lost, others).flatMap(some -> some).toList();
        return seats.isEmpty() ? new Remedy.Restore() : Remedy.of(seats, network.height());
    }

    private VoterState stateOf(Masternode voter) {
        boolean isOnItsWay =
                voter.health() instanceof Health.Starting
                        || switch (network.liveness(voter)) {
                            case LIVE, ABSTAINING, IMPAIRED, UNKNOWN, RESTARTING -> true;
                            case HIBERNATED, DOWN -> false;
                        };
        return isOnItsWay
                ? network.statusOf(voter)
                        .map(status -> VoterState.of(status, network.height()))
                        .orElse(VoterState.WHOLE)
                : VoterState.GONE;
    }

    private boolean signsOnly(Masternode masternode) {
        return network.isVoter(masternode)
                && network.isLive(masternode)
                && network.statusOf(masternode).filter(NodeStatus::counts).isEmpty();
    }
}
