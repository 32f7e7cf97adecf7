package io.timecoin.node.status;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A node's answer to {@code GET /status}; {@link StatusCodec} maps the components to JSON by name. Clients of any
 * version read nodes of any version, so fields are added and never change their meaning. A component that is a record,
 * an enum or an instant needs a default in the constructor, for nodes that do not report it. Hashes and identities are
 * lower-case hex.
 *
 * @param version the tag of the image that runs, e.g. {@code 1.0.1}
 * @param tier the tier's name, or {@link #NO_TIER}
 * @param clockOffsetMillis median of how far the peers' clocks are ahead of this one's at least, in milliseconds; 0
 *     while no peer has told its time
 * @param synced whether the node has caught up with its peers, if it has any, and has not halted
 * @param halted why the node signs nothing more, if so; a part of a sentence
 * @param readiness whether it can be relied on
 * @param payments whether it helps to make them final
 * @param flappingPeers those whose connections keep ending within a minute, by address
 * @param waitingToStop masternodes that were told to stop and stay until the chain can spare them, this one included
 * @param join the {@link JoinString}; empty while no address of a node is known
 */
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
        Optional<String> halted,
        long clockOffsetMillis,
        Readiness readiness,
        Payments payments,
        Sync sync,
        Chain chain,
        Consensus consensus,
        Handshakes handshakes,
        long connectionsLost,
        List<Peer> peers,
        List<FlappingPeer> flappingPeers,
        List<WaitingToStop> waitingToStop,
        Rules rules,
        Seats seats,
        Optional<String> join) {
    /** The tier of a node that is no masternode. */
    public static final String NO_TIER = "None";

    public NodeStatus {
        startedAt = requireNonNullElse(startedAt, Instant.EPOCH);
        readiness = requireNonNullElse(readiness, new Readiness(synced, ""));
        halted = halted.or(readiness::haltReason);
        payments = requireNonNullElse(payments, Payments.UNTOLD);
        sync = requireNonNullElse(sync, Sync.UNTOLD);
        chain = requireNonNullElse(chain, Chain.EMPTY);
        consensus = requireNonNullElse(consensus, Consensus.EMPTY);
        handshakes = requireNonNullElse(handshakes, Handshakes.NONE);
        peers = List.copyOf(peers);
        flappingPeers = List.copyOf(flappingPeers);
        waitingToStop = List.copyOf(waitingToStop);
        rules = requireNonNullElse(rules, Rules.UNTOLD);
        seats = requireNonNullElse(seats, Seats.UNTOLD);
    }

    /** A status for planning and simulating rollouts: what they do not decide on has its default. */
    public NodeStatus(
            String version,
            String network,
            int protocolVersion,
            String nodeId,
            String name,
            String tier,
            boolean synced,
            Payments payments,
            double uptimeSeconds,
            Chain chain,
            Consensus consensus,
            Handshakes handshakes,
            long connectionsLost,
            List<Peer> peers,
            List<WaitingToStop> waitingToStop) {
        this(
                version,
                "",
                network,
                protocolVersion,
                nodeId,
                name,
                tier,
                Instant.EPOCH,
                uptimeSeconds,
                synced,
                Optional.empty(),
                0,
                new Readiness(synced, ""),
                payments,
                Sync.UNTOLD,
                chain,
                consensus,
                handshakes,
                connectionsLost,
                peers,
                List.of(),
                waitingToStop,
                Rules.UNTOLD,
                Seats.UNTOLD,
                Optional.empty());
    }

    /** This status with other seats, for planning and simulating rollouts. */
    public NodeStatus withSeats(Seats other) {
        return new NodeStatus(
                version,
                commit,
                network,
                protocolVersion,
                nodeId,
                name,
                tier,
                startedAt,
                uptimeSeconds,
                synced,
                halted,
                clockOffsetMillis,
                readiness,
                payments,
                sync,
                chain,
                consensus,
                handshakes,
                connectionsLost,
                peers,
                flappingPeers,
                waitingToStop,
                rules,
                other,
                join);
    }

    /** What this node waits for, if it was told to stop and the quorum needs it; a part of a sentence. */
    public Optional<String> waitsToStop() {
        return waitingToStop.stream()
                .filter(waiting -> waiting.nodeId().equals(nodeId))
                .findFirst()
                .map(WaitingToStop::reason);
    }

    /** How long the process has run. */
    public Duration uptime() {
        return seconds(uptimeSeconds);
    }

    private static Duration seconds(double seconds) {
        return Duration.ofMillis(Math.round(seconds * 1_000));
    }

    /**
     * Whether the node is where its network is and, as a masternode, takes part.
     *
     * @param reason what it does, or what is in its way; a part of a sentence about the node
     */
    public record Readiness(boolean ready, String reason) {
        /** How the reason of a halted node begins; release 1.0.0 reports a halt in no other way. */
        public static final String HALTED = "has stopped to sign: ";

        /** Part of the reason of a node whose blocks a rewind or a recovery has dropped. */
        public static final String CONFLICT = "its chain conflicts with";

        /** Whether the node follows a branch that its network has dropped. */
        public boolean conflicts() {
            return !ready && reason.contains(CONFLICT);
        }

        private Optional<String> haltReason() {
            return reason.startsWith(HALTED)
                    ? Optional.of(reason.substring(HALTED.length()))
                    : Optional.empty();
        }
    }

    /**
     * Whether the node approves payments. They become final while a quorum of the masternodes does.
     *
     * @param reason what it does, or why it approves none; a part of a sentence about the node
     * @param probes whether its release approves the probe, on connecting and with each heartbeat
     */
    public record Payments(boolean approves, String reason, boolean probes) {
        /** A node that does not report it is assumed to approve. */
        public static final Payments UNTOLD = new Payments(true, "", false);

        /** The reason of a masternode that has lost its store; release 1.0.0 gives the same. */
        public static final String ABSTAINS =
                "lacks the record of what its key has approved, and waits until blocks carry that";

        /** How the reason of a masternode with a full mempool begins. */
        public static final String BUSY = "refuses payments as BUSY until a block makes room: ";

        /** Whether it approves none because of its data, which later blocks put right. */
        public boolean waitsForBlocks() {
            return !approves && (reason.equals(ABSTAINS) || reason.startsWith(BUSY));
        }
    }

    /** What the node does about blocks that it may lack. */
    public enum SyncState {
        /** It has just started and asks its peers how far their chains go. */
        @JsonProperty("Asking")
        ASKING,
        /** A peer has proved a longer chain, whose blocks are fetched. */
        @JsonProperty("Fetching")
        FETCHING,
        /** No peer has proved a longer chain. */
        @JsonProperty("Idle")
        IDLE,
        /** A state of a later version, or none. */
        @JsonEnumDefaultValue
        UNKNOWN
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
            long backfillLeft) {
        static final Sync UNTOLD = new Sync(SyncState.UNKNOWN, 0, 0, OptionalDouble.empty(), 0);

        public Sync {
            state = requireNonNullElse(state, SyncState.UNKNOWN);
        }
    }

    /**
     * The chain as this node holds it.
     *
     * @param headTime the slot of the head
     * @param missedSlots slots h whose block committed after slot h + 1 had opened: of the chain, not of this node
     * @param recent the highest blocks, newest first, at most {@value #RECENT}
     */
    public record Chain(
            String genesisHash,
            long height,
            String headHash,
            Optional<Instant> headTime,
            long missedSlots,
            List<RecentBlock> recent) {
        /** Blocks shown, enough for any two live nodes to have one in common. */
        public static final int RECENT = 16;

        /** How far the head's slot may lie in the future before the chain is reported as ahead of the clock. */
        public static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(10);

        static final Chain EMPTY = new Chain("", 0, "", Optional.empty(), 0, List.of());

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
        static final Consensus EMPTY = new Consensus(0, 0, 0, 0, List.of());

        public Consensus {
            members = List.copyOf(members);
            tiers = List.copyOf(tiers);
        }

        /** With what a rollout decides on. */
        public Consensus(
                int active, int total, int quorum, long height, List<MemberActivity> members) {
            this(active, total, quorum, height, 0, "", "", members, List.of());
        }
    }

    /**
     * What this node has seen of one member.
     *
     * @param active whether it is one of the active masternodes
     * @param lastSignedHeight highest height for which this node has seen a precommit of the member, or after which it
     *     became
     *     one; 0 for none
     * @param lastHeartbeat when the member was last seen to sign anything
     * @param lastApproval when the member was last seen to approve payments
     * @param lastProbe when the member was last seen to approve the probe
     */
    public record MemberActivity(
            String nodeId,
            String name,
            boolean active,
            long lastSignedHeight,
            Optional<Instant> lastHeartbeat,
            Optional<Instant> lastApproval,
            Optional<Instant> lastProbe) {
        /** Of a member whose heartbeats and approvals are not known. */
        public MemberActivity(String nodeId, String name, long lastSignedHeight) {
            this(
                    nodeId,
                    name,
                    false,
                    lastSignedHeight,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /**
     * The rules of the chain, by number.
     *
     * @param known the newest that this release has
     * @param waitingFor node ids of the masternodes that have not agreed to the next ones
     */
    public record Rules(int inForce, int known, List<String> waitingFor) {
        /** Of a node that knows the first rule set only. */
        static final Rules UNTOLD = new Rules(1, 1, List.of());

        public Rules {
            waitingFor = List.copyOf(waitingFor);
        }
    }

    /** Counts since the process started; resolved duplicates count as completed, refused dials do not. */
    public record Handshakes(
            long begun, long completed, long failed, long refused, long duplicates) {
        public static final Handshakes NONE = new Handshakes(0, 0, 0, 0, 0);
    }

    /** Which side opened a connection, as the reporting node sees it. */
    public enum Direction {
        @JsonProperty("Inbound")
        INBOUND,
        @JsonProperty("Outbound")
        OUTBOUND,
        @JsonEnumDefaultValue
        UNKNOWN
    }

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
            long missedPongs) {
        public Peer {
            direction = requireNonNullElse(direction, Direction.UNKNOWN);
        }

        /** With what a rollout decides on. */
        public Peer(
                String nodeId,
                String name,
                double connectedSeconds,
                long height,
                String version,
                long pongs,
                long missedPongs) {
            this(
                    nodeId,
                    name,
                    "",
                    Direction.UNKNOWN,
                    false,
                    connectedSeconds,
                    height,
                    version,
                    Optional.empty(),
                    pongs,
                    missedPongs);
        }

        public Duration connectedFor() {
            return seconds(connectedSeconds);
        }
    }

    /**
     * A masternode that was told to stop and goes on signing.
     *
     * @param lacking how many masternodes must come back before it may stop; 0 where others stop first
     */
    public record WaitingToStop(String nodeId, String name, Instant since, int lacking) {
        public WaitingToStop {
            since = requireNonNullElse(since, Instant.EPOCH);
        }

        /** What it waits for; a part of a sentence. */
        public String reason() {
            return switch (lacking) {
                case 0 -> "until others have stopped";
                case 1 -> "until one more masternode is there";
                default -> "until " + lacking + " more masternodes are there";
            };
        }
    }
}
