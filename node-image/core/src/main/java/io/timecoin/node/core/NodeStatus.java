package io.timecoin.node.core;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.timecoin.node.peers.Direction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What a node says of itself, as {@code GET /status} shows it (api.md, Status): operators of any version read it, so
 * fields are added and never change their meaning. Hashes and identities are lower-case hex.
 *
 * @param version the tag of the image that runs, e.g. {@code 1.0.1}
 * @param tier the tier's name, or {@link #NO_TIER}
 * @param clockOffsetMillis median of how far the peers' clocks are ahead of this one's at least, in milliseconds; 0
 *     while
 *     no peer has told its time
 * @param synced whether the node has caught up with its peers, if it has any, and has not halted
 * @param readiness whether it can be relied on
 * @param payments whether it helps to make them final
 * @param waitingToStop masternodes that were told to stop and stay until the chain can spare them, this one included
 * @param entrance what somebody needs who wants to join the network
 */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record NodeStatus(
        String version,
        String commit,
        String network,
        int protocolVersion,
        String nodeId,
        String name,
        String tier,
        Instant startedAt,
        double uptimeSeconds,
        boolean synced,
        Readiness readiness,
        Payments payments,
        long clockOffsetMillis,
        Sync sync,
        Chain chain,
        Consensus consensus,
        Handshakes handshakes,
        long connectionsLost,
        List<Peer> peers,
        List<WaitingToStop> waitingToStop,
        Rules rules,
        Entrance entrance) {
    /** The tier of a node that is no masternode. */
    public static final String NO_TIER = "None";

    public NodeStatus {
        peers = List.copyOf(peers);
        waitingToStop = List.copyOf(waitingToStop);
    }

    /**
     * Whether the node is where its network is and, as a masternode, takes part.
     *
     * @param reason what it does, or what is in its way; a part of a sentence about the node
     */
    public record Readiness(boolean ready, String reason) {}

    /**
     * Whether the node approves payments. They become final while a quorum of the masternodes does.
     *
     * @param reason what it does, or why it approves none; a part of a sentence about the node
     */
    public record Payments(boolean approves, String reason) {}

    /** What the node does about blocks that it may lack. */
    public enum SyncState {
        /** It has just started and asks its peers how far their chains go. */
        ASKING,
        /** A peer has proved a longer chain, whose blocks are fetched. */
        FETCHING,
        /** No peer has proved a longer chain. */
        IDLE
    }

    /**
     * How far the node is with fetching blocks.
     *
     * @param target height that a peer has proved, or the node's own
     * @param blocksPerSecond since this fetching began; 0 while nothing is fetched
     * @param secondsLeft until the target at that rate; empty while no rate is known
     * @param backfillLeft old blocks that are still to be fetched, below those that are there
     */
    public record Sync(
            SyncState state,
            long target,
            double blocksPerSecond,
            OptionalDouble secondsLeft,
            long backfillLeft) {}

    /**
     * The chain as this node holds it.
     *
     * @param missedSlots slots h whose block committed after slot h + 1 had opened: of the chain, not of this node
     * @param recent the highest blocks, newest first, at most {@value #RECENT}
     */
    public record Chain(
            String genesisHash,
            long height,
            String headHash,
            Instant headTime,
            long missedSlots,
            List<RecentBlock> recent) {
        /** Blocks shown, enough for any two live nodes to have one in common. */
        public static final int RECENT = 16;

        public Chain {
            recent = List.copyOf(recent);
        }
    }

    /**
     * One committed block.
     *
     * @param utxo digest of the UTXO accumulator after the block
     */
    public record RecentBlock(long height, String hash, String utxo) {}

    /**
     * The height being decided and who decides it.
     *
     * @param activeMasternodes members with a heartbeat of the last three minutes that enough witnesses have seen,
     *     oneself
     *     included; of whom none has come yet, since this node has just started, those with a signed vote of that time
     * @param height the height being decided
     * @param leader node id of the leader of the round
     * @param tiers those of which there are members, from the lowest
     */
    public record Consensus(
            int activeMasternodes,
            int totalMasternodes,
            int quorum,
            long height,
            int round,
            String step,
            String leader,
            List<MemberActivity> members,
            List<TierActivity> tiers) {
        public Consensus {
            members = List.copyOf(members);
            tiers = List.copyOf(tiers);
        }
    }

    /**
     * What the heartbeats of the members of a tier say, since this node has started.
     *
     * @param uptime mean share of the time with a heartbeat that enough witnesses have seen, from 0 to 1
     * @param witnesses mean number of those who have seen the newest heartbeat
     * @param belowUptime members that are up less than the tier asks for
     */
    public record TierActivity(
            String tier,
            int masternodes,
            int active,
            double uptime,
            double witnesses,
            int belowUptime) {}

    /**
     * What this node has seen of one member.
     *
     * @param active whether it is one of the active masternodes
     * @param lastSignedHeight highest height for which this node has seen a precommit of the member, or after which it
     *     became
     *     one; 0 for none
     * @param lastHeartbeat when the member was last seen to sign anything
     * @param lastApproval when the member was last seen to approve payments
     */
    public record MemberActivity(
            String nodeId,
            String name,
            boolean active,
            long lastSignedHeight,
            Optional<Instant> lastHeartbeat,
            Optional<Instant> lastApproval) {}

    /**
     * Where the chain can be joined.
     *
     * @param height of a block that is part of it, not long ago
     * @param hash of that block
     * @param addresses of nodes, {@code host:port}; none where nobody knows how they are reached
     */
    public record Entrance(long height, String hash, List<String> addresses) {
        public Entrance {
            addresses = List.copyOf(addresses);
        }
    }

    /**
     * The rules of the chain, by number.
     *
     * @param known the newest that this release has
     * @param waitingFor node ids of the masternodes that have not agreed to the next ones
     */
    public record Rules(int inForce, int known, List<String> waitingFor) {
        public Rules {
            waitingFor = List.copyOf(waitingFor);
        }
    }

    /** Counts since the process started. */
    public record Handshakes(
            long begun, long completed, long failed, long refused, long duplicates) {}

    /**
     * One ready connection.
     *
     * @param height the highest block that the peer was seen to have, 0 for none
     */
    public record Peer(
            String nodeId,
            String name,
            String address,
            Direction direction,
            boolean encrypted,
            double connectedSeconds,
            long height,
            String version,
            Optional<Double> rttMillis,
            long pongs,
            long missedPongs) {}

    /**
     * A masternode that was told to stop and goes on signing.
     *
     * @param lacking how many masternodes must come back before it may stop; 0 where others stop first
     */
    public record WaitingToStop(String nodeId, String name, Instant since, int lacking) {}
}
