package io.timecoin.simulator.network;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.BlockVerdict;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.core.state.StoredChain;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.recovery.RecoveryState;
import io.timecoin.node.simulated.MemoryFinalityStore;
import io.timecoin.node.sync.BlockSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Simulates a node's store, the only state that survives a crash. Batches are written atomically. */
public final class VirtualDisk {
    private final TreeMap<Long, CertifiedBlock> blocks = new TreeMap<>();
    private Optional<Bytes> record = Optional.empty();
    private final Genesis genesis;
    private Optional<Bytes> recordBefore = Optional.empty();

    private final Map<OutPoint, Utxo> unspent = new TreeMap<>();
    private final MemoryFinalityStore payments = new MemoryFinalityStore();
    private long lowest = 1;

    private long rebuiltFor;
    private RecoveryState recovery = RecoveryState.NONE;
    private long missedSlots;
    private Map<PublicKey, Duration> absences = Map.of();
    private ChainState head;
    private Membership membership;

    public VirtualDisk(Genesis genesis) {
        this.genesis = genesis;
        clearBlocks();
    }

    /** Erases everything except the signing state, like a reset. */
    public void clearBlocks() {
        blocks.clear();
        unspent.clear();
        payments.clearBlocks();
        lowest = 1;
        head = ChainState.genesis(genesis);
        membership = Membership.genesis(genesis.memberSet());
        apply(genesis.changes());
        Hash hash = genesis.hash();
        blocks.put(
                0L,
                new CertifiedBlock(
                        genesis.block(),
                        new CommitCertificate(0, 0, hash, head.utxo().digest(), List.of())));
    }

    /** Prunes the blocks below the height, except the genesis block and the head. */
    public void pruneBelow(long height) {
        lowest = Math.min(height, height());
        blocks.subMap(1L, lowest).clear();
    }

    /** Copies another disk's chain, without its signing state. */
    public void restore(VirtualDisk other) {
        clearBlocks();
        blocks.putAll(other.blocks);
        unspent.clear();
        unspent.putAll(other.unspent);
        transactions().addAll(other.transactions());
        lowest = other.lowest;
        membership = other.membership;
        head = other.head;
    }

    /** Overrides the head's membership, although no block produces it. */
    public void overrideMembership(Membership assumed) {
        membership = assumed;
    }

    /** Returns the lowest height above genesis from which all blocks are stored. */
    public long lowest() {
        return lowest;
    }

    /** Returns the head's rule set. */
    public RuleSet rules() {
        return RuleSet.of(blocks.lastEntry().getValue().block().header()).orElseThrow();
    }

    /** Writes one batch. */
    public void write(List<Write> batch) {
        batch.forEach(this::write);
    }

    private void write(Write write) {
        switch (write) {
            case Write.SaveRecord(Bytes bytes) -> {
                recordBefore = record;
                record = Optional.of(bytes);
            }
            case Write.Commit(CertifiedBlock block, ChainState after, var changes, var changed) -> {
                membership = changed.orElse(membership);
                blocks.put(block.height(), block);
                head = after;
                apply(changes);
                payments.commit(block.block());
            }
            case Write.SaveBackfilled(CertifiedBlock block) -> {
                blocks.put(block.height(), block);
                lowest = block.height();
            }
            case Write.Lock(Transaction transaction, long lockedAt) ->
                    payments.saveLocks(transaction, lockedAt);
            case Write.Contest(OutPoint outpoint, long lockedAt) ->
                    payments.contest(outpoint, lockedAt);
            case Write.SaveReported(var payment) -> payments.saveReported(payment);
            case Write.DeleteReported(Hash txid, Hash awaited) ->
                    payments.deleteReported(txid, awaited);
            case Write.ClearReported() -> payments.clearReported();
            case Write.Abstain(long through) -> payments.abstain(through);
            case Write.Adopted(long set) -> payments.adopt(set);
            case Write.SaveCertificate(FinalityCertificate certificate) ->
                    payments.certificates().put(certificate.txid(), certificate);
            case Write.SaveRecovery(RecoveryState state) ->
                    recovery = RecoveryState.fromBytes(state.toBytes());
            case Write.Rebuild(long height) -> rebuiltFor = height;
            case Write.SaveMissedSlots(long count) -> missedSlots = count;
            case Write.SaveAbsences(var kept) -> absences = kept;
            // Stored evidence does not affect a node's behaviour.
            case Write.SaveEvidence _ -> {}
            case Write.ReplaceCertificate(CommitCertificate certificate) ->
                    blocks.computeIfPresent(
                            certificate.height(),
                            (height, block) -> new CertifiedBlock(block.block(), certificate));
        }
    }

    /** Appends a pregenerated block, as if the node had signed it. */
    void append(CertifiedBlock block, BlockVerdict.Valid valid) {
        blocks.put(block.height(), block);
        head = valid.after();
        apply(valid.changes());
        record = Optional.of(ConsensusRecord.committed(block.height()).toBytes());
    }

    /** Simulates a false sync: drops the last consensus record. */
    void loseLastRecord() {
        record = recordBefore;
    }

    /** Adds a nonexistent output to the head's accumulator, which a rebuild does not repair. */
    void damageOutputs() {
        Utxo invented = Utxo.of(new OutPoint(Hash.ZERO, 0), new TxOutput(1, Bytes.EMPTY));
        head =
                new ChainState(
                        head.height(),
                        head.hash(),
                        head.timestamp(),
                        head.utxo().apply(List.of(new UtxoChange.Created(invented))));
    }

    public StoredChain load() {
        return new StoredChain(
                head,
                membership,
                record(),
                lowest,
                rebuiltFor,
                missedSlots,
                absences,
                new StoredBlocks(),
                outpoint -> Optional.ofNullable(unspent.get(outpoint)),
                payments,
                recovery);
    }

    /** Returns the output if it is unspent. */
    public Optional<Utxo> unspent(OutPoint outpoint) {
        return Optional.ofNullable(unspent.get(outpoint));
    }

    /** Returns the txids of all blocks. */
    public Set<Hash> transactions() {
        return payments.inBlocks();
    }

    /** Returns the txids that have a finality certificate. */
    public Set<Hash> certified() {
        return payments.certificates().keySet();
    }

    private void apply(List<UtxoChange> changes) {
        for (UtxoChange change : changes) {
            switch (change) {
                case UtxoChange.Created(Utxo utxo) -> unspent.put(utxo.outpoint(), utxo);
                case UtxoChange.Spent(Utxo utxo) -> unspent.remove(utxo.outpoint());
            }
        }
    }

    private final class StoredBlocks implements BlockSource {
        @Override
        public Optional<CertifiedBlock> block(long height) {
            return Optional.ofNullable(blocks.get(height));
        }

        @Override
        public long lowest() {
            return lowest;
        }
    }

    public Optional<ConsensusRecord> record() {
        return record.map(VirtualDisk::read);
    }

    /** Returns the membership for the height above the head. */
    public Membership membership() {
        return membership;
    }

    public ChainState head() {
        return head;
    }

    long height() {
        return head.height();
    }

    private static ConsensusRecord read(Bytes bytes) {
        return switch (ConsensusRecord.fromBytes(bytes)) {
            case ConsensusRecord.ReadResult.Restored(ConsensusRecord restored) -> restored;
            case ConsensusRecord.ReadResult.Corrupt(String sentence) ->
                    throw new Violation(sentence);
        };
    }
}
