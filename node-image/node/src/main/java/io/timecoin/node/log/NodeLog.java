package io.timecoin.node.log;

import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.core.NodeReport;
import io.timecoin.node.core.NodeReport.BlockCommitted;
import io.timecoin.node.core.NodeReport.BlockSynced;
import io.timecoin.node.core.NodeReport.EvidenceFound;
import io.timecoin.node.core.NodeReport.Halted;
import io.timecoin.node.core.NodeReport.MessageRefused;
import io.timecoin.node.core.NodeReport.OldBlockKept;
import io.timecoin.node.core.NodeReport.OutputsDiffer;
import io.timecoin.node.core.NodeReport.Peers;
import io.timecoin.node.core.NodeReport.Restored;
import io.timecoin.node.core.NodeReport.RoundStarted;
import io.timecoin.node.core.NodeReport.Stops;
import io.timecoin.node.core.NodeReport.SyncFinished;
import io.timecoin.node.core.NodeReport.SyncStarted;
import io.timecoin.node.core.NodeReport.TimedOut;
import io.timecoin.node.core.NodeReport.TransactionHeldBack;
import io.timecoin.node.core.NodeReport.WaitsToStop;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.evidence.Evidence;
import io.timecoin.node.masternode.Motion;
import io.timecoin.node.stopping.StopReason;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Turns the core's reports into log lines, with height, round, peer and hash as fields. Log collectors match the
 * messages, so keep them stable. Use it only on the event loop.
 */
public final class NodeLog {
    /** Synced blocks per INFO line: catching up one day of 2 s blocks logs 43 lines. */
    private static final long SYNC_LINE_EVERY = 1_000;

    private static final Logger CHAIN = LoggerFactory.getLogger("chain");
    private static final Logger CONSENSUS = LoggerFactory.getLogger("consensus");
    private static final Logger PEERS = LoggerFactory.getLogger("peers");

    private final InstantSource clock;
    private final PeerLog peers;
    private final FloodGate refusedMessages = new FloodGate();

    /** @param clock used to rate-limit the lines that peers can trigger */
    public NodeLog(InstantSource clock) {
        this.clock = clock;
        this.peers = new PeerLog(clock);
    }

    /** Logs a report. */
    public void write(NodeReport report) {
        switch (report) {
            case Peers(var peer) -> peers.write(peer);
            case Restored restored ->
                    Line.at(Level.INFO, CHAIN)
                            .with("height", restored.height())
                            .with("hash", restored.hash())
                            .say("chain restored");
            case BlockCommitted block -> write(block);
            case NodeReport.Recovered recovered ->
                    Line.at(Level.WARN, CHAIN)
                            .with("height", recovered.id().height())
                            .with("recovery", recovered.id().toString())
                            .say("the chain continues by a recovery record");
            case NodeReport.RulesBegun rules ->
                    Line.at(Level.INFO, CHAIN)
                            .with("height", rules.height())
                            .with("rules", rules.number())
                            .say("the chain follows new rules");
            case NodeReport.MotionCarried carried -> write(carried);
            case RoundStarted round ->
                    Line.at(Level.INFO, CONSENSUS)
                            .with("height", round.height())
                            .with("round", round.round())
                            .with("leader", round.leader())
                            .say("round started");
            case SyncStarted sync ->
                    Line.at(Level.INFO, CHAIN)
                            .with("height", sync.head())
                            .with("target", sync.target())
                            .say("fetching missing blocks");
            case BlockSynced block -> write(block);
            case OldBlockKept block -> write(block);
            case SyncFinished sync ->
                    Line.at(Level.INFO, CHAIN)
                            .with("height", sync.head())
                            .say("caught up with the peers");
            case EvidenceFound(Evidence evidence) -> write(evidence);
            case MessageRefused refused -> write(refused);
            // Metrics count these, and the start of a later round is logged.
            case TransactionHeldBack _, TimedOut _, NodeReport.Resent _ -> {}
            case OutputsDiffer differ ->
                    Line.at(Level.ERROR, CHAIN)
                            .with("height", differ.height())
                            .with("reason", differ.reason())
                            .say(
                                    "the outputs here are not those that the masternodes certified:"
                                            + " rebuilding it from the blocks, and signing nothing"
                                            + " meanwhile");
            case Halted halted ->
                    Line.at(Level.ERROR, CONSENSUS)
                            .with("reason", halted.reason())
                            .say("halted: this node signs nothing more");
            case WaitsToStop(int lacking) ->
                    Line.at(Level.INFO, CONSENSUS)
                            .with("lacking", lacking)
                            .say(
                                    "shutdown requested: waiting until the quorum can tolerate losing this"
                                            + " node. time-node stop --now does not wait");
            case Stops(StopReason reason) ->
                    Line.at(Level.INFO, CONSENSUS).with("because", reason).say("stopping");
        }
    }

    private static void write(NodeReport.MotionCarried carried) {
        Motion.Kind kind = carried.motion().kind();
        boolean isFailure = kind == Motion.Kind.UNSEAT || kind == Motion.Kind.ABSENT;
        Line.at(isFailure ? Level.WARN : Level.INFO, CHAIN)
                .with("height", carried.height())
                .with("masternode", NodeId.of(carried.motion().key()).toHex())
                .say(
                        switch (kind) {
                            case SEAT -> "a standby was seated";
                            case UNSEAT -> "a silent voter was unseated";
                            case DEPART -> "a voter has departed";
                            case ABSENT -> "an absent masternode was deregistered";
                        });
    }

    private static void write(BlockCommitted block) {
        Line.at(Level.INFO, CHAIN)
                .with("height", block.height())
                .with("hash", block.hash())
                .with("round", block.round())
                .with("signatures", block.signatures())
                .with("afterSlot", block.afterSlot())
                .say("block committed");
        if (block.missed()) {
            Line.at(Level.WARN, CHAIN)
                    .with("height", block.height())
                    .with("afterSlot", block.afterSlot())
                    .say("slot missed: the next one opened before the block was committed");
        }
    }

    private static void write(BlockSynced block) {
        boolean milestone = block.height() % SYNC_LINE_EVERY == 0;
        Line.at(milestone ? Level.INFO : Level.DEBUG, CHAIN)
                .with("height", block.height())
                .with("hash", block.hash())
                .say("block fetched");
    }

    private static void write(OldBlockKept block) {
        boolean milestone = block.height() % SYNC_LINE_EVERY == 1;
        Line.at(milestone ? Level.INFO : Level.DEBUG, CHAIN)
                .with("height", block.height())
                .say("old block fetched");
    }

    private static void write(Evidence evidence) {
        String what =
                switch (evidence) {
                    case Evidence.TwoVotes(Vote first, _) ->
                            "two votes at height " + first.height();
                    case Evidence.TwoProposals two -> "two proposals at height " + two.height();
                    case Evidence.TwoApprovals two -> "approvals of two spends of " + two.output();
                };
        Line.at(Level.WARN, CONSENSUS)
                .with("signer", evidence.signer().toHex())
                .with("signed", what)
                .say("a masternode signed twice: its key may be in use in two places");
    }

    private void write(MessageRefused refused) {
        if (refusedMessages.admits(clock.instant())) {
            Line line =
                    Line.at(Level.WARN, PEERS)
                            .with("connection", refused.connection().toString())
                            .with("reason", refused.reason());
            refusedMessages.finish(line).say("message refused");
        }
    }
}
