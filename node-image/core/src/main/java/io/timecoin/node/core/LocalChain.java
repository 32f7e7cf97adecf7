package io.timecoin.node.core;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.HeightContext;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockBuilder;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.BlockVerdict;
import io.timecoin.node.chain.BlockVerdict.Invalid;
import io.timecoin.node.chain.BlockVerdict.Valid;
import io.timecoin.node.chain.BlockVerdict.Violation;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.RecoveryMark;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.TransactionEffects;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.chain.UtxoOverlay;
import io.timecoin.node.chain.UtxoSource;
import io.timecoin.node.consensus.Validity;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.finality.BlockContent;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.recovery.RecoveryChain;
import io.timecoin.node.recovery.RecoveryTracker;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.step.Step;
import io.timecoin.node.sync.BlockSource;
import io.timecoin.node.sync.Checkpoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The chain as this node holds it: its head, what may follow it, and what committing a block means. */
final class LocalChain implements BlockSource, RecoveryChain {
    /** Blocks in memory: the head, and the one that its votes build upon. A full one takes some 12 MB. */
    private static final int WHOLE_BLOCKS = 2;

    private final Genesis genesis;
    private final Optional<Checkpoint> trusted;
    private final Hash chainId;
    private final TransactionRules transactionRules;
    private final Step<NodeEffect> step;
    private final BlockSource stored;
    private final RecoveryTracker recovery;

    /** The outputs of the store with what this step has committed, which is written at its end. */
    private final UtxoOverlay unspent;

    /** The highest blocks, newest first. They are served from here until the store has written them. */
    private final Deque<CertifiedBlock> recent = new ArrayDeque<>();

    /** Of the highest blocks, newest first. */
    private final Deque<CommitCertificate> certificates = new ArrayDeque<>();

    private final List<Block> committed = new ArrayList<>();
    private ChainState head;
    private Membership membership;

    /** Who decided the head; after a start taken to be who decides the next height. */
    private MemberSet decidedBy;

    /** The block checked last: consensus asks for the verdict first and commits later. */
    private Optional<Checked> checked = Optional.empty();

    private record Checked(Hash parent, Block block, BlockVerdict verdict) {}

    LocalChain(
            NodeSettings settings,
            SignatureVerifier signatures,
            StoredChain found,
            Step<NodeEffect> step) {
        this.genesis = settings.genesis();
        this.trusted = settings.sync().trusted();
        this.chainId = genesis.hash();
        this.transactionRules =
                new TransactionRules(genesis.type(), chainId, genesis.admission(), signatures);
        this.step = step;
        this.stored = found.blocks();
        this.unspent = new UtxoOverlay(found.unspent());
        this.head = found.head();
        this.membership = found.membership();
        this.decidedBy = membership.set();
        this.recovery =
                new RecoveryTracker(
                        genesis,
                        settings.local().signer(),
                        signatures,
                        this,
                        found.recovery(),
                        state -> step.add(new Write.KeepRecovery(state)));
        recovery.configure(settings.sync().recoveries());
        long lowest = Math.max(0, head.height() - NodeStatus.Chain.RECENT + 1);
        for (long height = lowest; height <= head.height(); height++) {
            stored.block(height).ifPresent(this::remember);
        }
    }

    /** A new step begins: what the one before committed has been written. */
    void beginStep() {
        unspent.clear();
    }

    /** The voters of the height above the head. */
    MemberSet members() {
        return membership.set();
    }

    /** The masternodes of that height, of the sets before, and who waits to join or leave. */
    @Override
    public Membership membership() {
        return membership;
    }

    /** Whether the key decides the height above the head, or decided the head: its votes for that may still come. */
    boolean isVoter(PublicKey key) {
        return membership.set().contains(key) || decidedBy.contains(key);
    }

    /** Whether the masternodes may change, so that those of far heights are not known. */
    boolean mayChangeMembers() {
        return genesis.admission() != AdmissionRule.CLOSED || membership.number() > 0;
    }

    /** The recovery records that this chain follows, and this node's part in them. */
    RecoveryTracker recovery() {
        return recovery;
    }

    Hash chainId() {
        return chainId;
    }

    TransactionRules transactionRules() {
        return transactionRules;
    }

    /** The number of the rules of the head, which a later release may have committed. */
    int rulesNumber() {
        return head.height() == 0
                ? RuleSet.FIRST.number()
                : recent.getFirst().block().header().version();
    }

    /** The rules of the head, or the last before them that this release knows. */
    RuleSet rules() {
        return RuleSet.of(rulesNumber()).orElse(RuleSet.NEWEST);
    }

    /** The outputs that are unspent after the head. */
    UtxoSource unspent() {
        return unspent;
    }

    ChainState head() {
        return head;
    }

    @Override
    public long height() {
        return head.height();
    }

    /** The certificate of the head with all signatures that have come since; empty at height 0. */
    Optional<CommitCertificate> newestCertificate() {
        return Optional.ofNullable(recent.peekFirst())
                .filter(block -> block.height() > 0)
                .map(CertifiedBlock::certificate);
    }

    List<CommitCertificate> recentCertificates() {
        return List.copyOf(certificates);
    }

    /** The hash of a block, unless it is pruned or above the head. */
    Optional<Hash> hash(long height) {
        return certificates.stream()
                .filter(certificate -> certificate.height() == height)
                .findFirst()
                .map(CommitCertificate::block)
                .or(() -> block(height).map(found -> found.block().hash()));
    }

    /** Hash of the block under one that is there. */
    Hash below(long height) {
        return block(height).map(block -> block.block().header().previousHash()).orElse(Hash.ZERO);
    }

    /** What is fixed about the height above the head. */
    HeightContext next() {
        return context(head.height() + 1);
    }

    /** What is fixed about a height; above the next one the hash below it is unknown, and with it the leaders. */
    HeightContext context(long height) {
        Hash previous =
                height == head.height() + 1
                        ? head.hash()
                        : block(height - 1).map(below -> below.block().hash()).orElse(Hash.ZERO);
        MemberSet members = height == head.height() ? decidedBy : membership.set();
        return new HeightContext(chainId, height, previous, members);
    }

    Block buildNext(BlockTerms terms, BlockContent content) {
        return BlockBuilder.next(
                genesis, head, membership, terms, content.transactions(), content.fees());
    }

    /**
     * Whether a block may follow the head, as consensus asks it.
     *
     * @param known whether the form, the owners and the signatures of a transaction of this id have been checked
     */
    Validity verdict(Block block, Predicate<Hash> known) {
        return switch (check(block, known)) {
            case Valid(ChainState after, _) -> new Validity.Valid(after.utxo().digest());
            case Invalid(Violation code, String sentence) ->
                    new Validity.Invalid(code + ": " + sentence);
        };
    }

    /**
     * Makes a block the new head. Its certificate has been checked.
     *
     * @return why it cannot follow the head, or nothing when it does
     */
    Optional<String> commit(CertifiedBlock certified, Predicate<Hash> known) {
        if (!isTrusted(certified.block())) {
            return Optional.of("it is not the trusted block of its height");
        }
        return switch (check(certified, known)) {
            case Invalid(Violation code, String sentence) -> Optional.of(code + ": " + sentence);
            case Valid(ChainState after, var changes) -> {
                Hash utxo = after.utxo().digest();
                if (!utxo.equals(certified.certificate().utxo())) {
                    yield Optional.of(
                            "its certificate names the UTXO set "
                                    + certified.certificate().utxo()
                                    + ", and this node has "
                                    + utxo);
                }
                Membership next =
                        membership.after(certified.block(), genesis.type(), genesis.admission());
                Optional<Membership> changed =
                        Optional.of(next).filter(other -> !other.equals(membership));
                head = after;
                decidedBy = membership.set();
                membership = next;
                unspent.apply(changes);
                committed.add(certified.block());
                checked = Optional.empty();
                remember(certified);
                step.add(new Write.Commit(certified, after, changes, changed));
                recovery.committed(certified.certificate());
                yield Optional.empty();
            }
        };
    }

    /**
     * Whether nothing is wrong with a certified block that this node cannot put onto its head: then its outputs are.
     */
    boolean shouldFollow(Block block) {
        return isTrusted(block)
                && block.header().previousHash().equals(head.hash())
                && BlockRules.faultOfBody(block).isEmpty();
    }

    private boolean isTrusted(Block block) {
        return trusted.filter(known -> !known.admits(block.height(), block.hash())).isEmpty();
    }

    /** Hands over the blocks committed since the last call, from the lowest. */
    List<Block> takeCommitted() {
        List<Block> taken = List.copyOf(committed);
        committed.clear();
        return taken;
    }

    /** Keeps a certificate of the head that has more signatures than the one before. */
    void growCertificate(CommitCertificate certificate) {
        certificates.removeFirst();
        remember(new CertifiedBlock(recent.removeFirst().block(), certificate));
        step.add(new Write.ReplaceCertificate(certificate));
    }

    @Override
    public Optional<CertifiedBlock> block(long height) {
        if (height < 0 || height > head.height()) {
            return Optional.empty();
        }
        return recent.stream()
                .filter(certified -> certified.height() == height)
                .findFirst()
                .or(() -> stored.block(height));
    }

    @Override
    public long lowest() {
        return stored.lowest();
    }

    @Override
    public Optional<List<Hash>> digestsAfter(List<Block> blocks) {
        UtxoOverlay outputs = new UtxoOverlay(unspent);
        UtxoAccumulator sum = head.utxo();
        List<Hash> digests = new ArrayList<>();
        for (Block block : blocks) {
            Optional<List<UtxoChange>> changes = TransactionEffects.of(block, outputs);
            if (changes.isEmpty()) {
                return Optional.empty();
            }
            outputs.apply(changes.get());
            sum = sum.apply(changes.get());
            digests.add(sum.digest());
        }
        return Optional.of(digests);
    }

    /** A recovery block is outside the block rules: the accepted record vouches for its hash. */
    private BlockVerdict check(CertifiedBlock certified, Predicate<Hash> known) {
        Block block = certified.block();
        if (certified.certificate().round() != RecoveryId.ROUND
                || RecoveryMark.of(block).isEmpty()
                || !shouldFollow(block)) {
            return check(block, known);
        }
        List<UtxoChange> changes = TransactionEffects.of(block, unspent).orElseThrow();
        return new Valid(head.after(block, changes), changes);
    }

    private BlockVerdict check(Block block, Predicate<Hash> known) {
        Hash parent = head.hash();
        return checked.filter(last -> last.parent().equals(parent) && last.block().equals(block))
                .map(Checked::verdict)
                .orElseGet(() -> {
                    BlockVerdict verdict =
                            new BlockRules(genesis, transactionRules.under(rules()))
                                    .check(head, membership, block, unspent, known);
                    checked = Optional.of(new Checked(parent, block, verdict));
                    return verdict;
                });
    }

    private void remember(CertifiedBlock certified) {
        recent.addFirst(certified);
        if (recent.size() > WHOLE_BLOCKS) {
            recent.removeLast();
        }
        certificates.addFirst(certified.certificate());
        if (certificates.size() > NodeStatus.Chain.RECENT) {
            certificates.removeLast();
        }
    }
}
