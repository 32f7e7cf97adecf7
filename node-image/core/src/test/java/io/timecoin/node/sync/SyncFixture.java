package io.timecoin.node.sync;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.MembershipProof;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Schedule;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.sync.SyncEffect.Arm;
import io.timecoin.node.sync.SyncTimer.BlocksArrived;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Fixture: the sync of a voter at height 0, and blocks for it. */
abstract class SyncFixture {
    static final ConnectionId FIRST = new ConnectionId(1);
    static final ConnectionId SECOND = new ConnectionId(2);
    static final NodeId NODE_ONE = NodeId.fromHex("01".repeat(NodeId.LENGTH));
    static final NodeId NODE_TWO = NodeId.fromHex("02".repeat(NodeId.LENGTH));
    static final int QUORUM_OF_FOUR = 3;
    static final PublicKey VOTER = PublicKey.fromHex("11".repeat(PublicKey.LENGTH));
    static final Genesis GENESIS =
            new Genesis(
                    "sync",
                    NetworkType.TESTNET,
                    2,
                    1_764_547_200,
                    AdmissionRule.CLOSED,
                    RuleSet.NEWEST,
                    List.of(new Member(VOTER, MasternodeTier.FREE, "TIME0reward", "free-0")),
                    List.of());

    static final Backfill NOTHING_BELOW =
            new Backfill(SyncSettings.DEFAULT, 1, Hash.ZERO, datesFrom(1), _ -> Optional.empty());

    final List<Long> appended = new ArrayList<>();
    final BlockSync sync =
            new BlockSync(SyncSettings.DEFAULT, 0, QUORUM_OF_FOUR, true, this::append, NOTHING_BELOW, nothingLost());

    /** Dates the lowest block of a chain with a slot each second, and no extra blocks. */
    static Backfill.Dates datesFrom(long lowest) {
        Schedule schedule = new Schedule(Instant.EPOCH, Duration.ofSeconds(1));
        return new Backfill.Dates(schedule, () -> 0, schedule.slot(lowest));
    }

    static MembershipBackfill nothingLost() {
        return new MembershipBackfill(
                SyncSettings.DEFAULT, _ -> Optional.empty(), new MembershipProof(GENESIS, (_, _, _) -> true));
    }

    Optional<String> append(CertifiedBlock block) {
        if (block.block().header().blockReward() < 0) {
            return Optional.of("its certificate is not valid");
        }
        appended.add(block.height());
        return Optional.empty();
    }

    void connectBothAt(long height) {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.peerReady(SECOND, NODE_TWO, true);
        sync.proved(FIRST, height);
        sync.proved(SECOND, height);
    }

    static CertifiedBlock fullBlock(long height) {
        TxOutput large = new TxOutput(1, Bytes.of(new byte[999_000]));
        Transaction payment = new Transaction(1, List.of(), List.of(large), 0, 0);
        CertifiedBlock empty = block(height, 0);
        return new CertifiedBlock(
                new Block(empty.block().header(), Collections.nCopies(4, payment), List.of()), empty.certificate());
    }

    /** Returns the effects of receiving the blocks and appending them. */
    List<SyncEffect> receive(ConnectionId from, List<CertifiedBlock> blocks) {
        List<SyncEffect> effects = new ArrayList<>(sync.received(from, blocks));
        effects.stream()
                .filter(new Arm(new BlocksArrived(), Duration.ZERO)::equals)
                .findFirst()
                .ifPresent(_ -> effects.addAll(sync.timerFired(new BlocksArrived())));
        return effects;
    }

    static List<CertifiedBlock> blocks(long start, long end) {
        return LongStream.rangeClosed(start, end).mapToObj(height -> block(height, 0)).toList();
    }

    static CertifiedBlock block(long height, long reward) {
        Block block = new Block(new BlockHeader(1, height, Hash.ZERO, Hash.ZERO, height, reward), List.of(), List.of());
        return new CertifiedBlock(block, new CommitCertificate(height, 0, block.hash(), Hash.ZERO, List.of()));
    }
}
