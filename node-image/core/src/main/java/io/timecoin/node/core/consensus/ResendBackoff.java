package io.timecoin.node.core.consensus;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.MemberMessage;
import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.chain.Block;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.state.BlockBudget;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.step.BoundedMap;
import io.timecoin.node.step.Cooldown;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * Applies exponential backoff to the resends of a vote or proposal on each connection, so that a slow height does not
 * add load. Resends never stop, because peers acknowledge nothing. The messages of a new round, and any message on a
 * new connection, are sent without delay.
 */
final class ResendBackoff {
    /** The delay after the first send; it doubles with each resend. */
    static final Duration INITIAL = Duration.ofMillis(250);

    /** With more peers than this, votes take longer to be handled, and an early resend would only queue behind them. */
    private static final int FEW_PEERS = 8;

    /** The first delay is at least this for each further peer. */
    private static final Duration INITIAL_PER_PEER = Duration.ofMillis(125);

    /** The longest time that a peer which dropped a message waits for a resend. */
    static final Duration MAX = Duration.ofSeconds(4);

    /** With many peers the maximum delay is this per peer, so that the resend rate does not grow with the network. */
    private static final Duration MAX_PER_PEER = Duration.ofMillis(250);

    /** The minimum rate at which a busy peer reads and validates a block, in binary bytes per second. */
    static final long BYTES_PER_SECOND = 500_000;

    /** More than a voter of the largest set resends in a round. An evicted message only loses its backoff. */
    private static final int MAX_MESSAGES = 256;

    /** Enough doublings to reach the maximum delay at any size. */
    private static final int MAX_DOUBLINGS = 4;

    private record Sent(Instant at, int doublings) {}

    private final Step<NodeEffect> step;
    private final Map<Signature, Map<ConnectionId, Sent>> sent = new BoundedMap<>(MAX_MESSAGES);
    private long height;
    private int resent;

    ResendBackoff(Step<NodeEffect> step) {
        this.step = step;
    }

    /** Returns whether the message may go to the peer now and, if so, records it as sent. */
    boolean admits(ConnectionId to, MemberMessage message) {
        return switch (message) {
            case Vote vote -> admits(to, vote.height(), vote.signature(), Duration.ZERO);
            case Proposal proposal ->
                    admits(to, proposal.height(), proposal.signature(), transferTime(proposal.block()));
            case CommitCertificate _ -> true;
        };
    }

    /** Reports the number of resends since the last call. */
    void report() {
        if (resent > 0) {
            step.add(new NodeReport.Resent(resent));
            resent = 0;
        }
    }

    void removeConnection(ConnectionId connection) {
        sent.values().forEach(byPeer -> byPeer.remove(connection));
    }

    private boolean admits(ConnectionId to, long ofHeight, Signature message, Duration atLeast) {
        if (ofHeight != height) {
            height = ofHeight;
            sent.clear();
        }
        Map<ConnectionId, Sent> byPeer = sent.computeIfAbsent(message, _ -> new TreeMap<>());
        Sent last = byPeer.get(to);
        if (last != null && (isWithin(backoff(last, byPeer.size()), last) || isWithin(atLeast, last))) {
            return false;
        }
        if (last != null) {
            resent++;
        }
        int doublings = last == null ? 0 : Math.min(last.doublings() + 1, MAX_DOUBLINGS);
        byPeer.put(to, new Sent(step.now(), doublings));
        return true;
    }

    private boolean isWithin(Duration wait, Sent last) {
        return Cooldown.isRunning(last.at(), wait, step.now());
    }

    private static Duration backoff(Sent last, int peers) {
        long first = Math.max(INITIAL.toMillis(), (peers - FEW_PEERS) * INITIAL_PER_PEER.toMillis());
        long cap = Math.max(MAX.toMillis(), peers * MAX_PER_PEER.toMillis());
        return Duration.ofMillis(Math.min(first << last.doublings(), cap));
    }

    private static Duration transferTime(Block block) {
        return Duration.ofSeconds(BlockBudget.bytes(block)).dividedBy(BYTES_PER_SECOND);
    }
}
