package io.timecoin.node.store.verify;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.MembershipProof;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.masternode.Branch;
import io.timecoin.node.masternode.Closings;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.ChainVerifier;
import io.timecoin.node.store.ParallelAccumulator;
import io.timecoin.node.store.ProgressListener;
import io.timecoin.node.store.VerifiedItem;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.error.StoreException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Verifies the blocks, commit certificates, membership and UTXO set of a copy in one pass from the lowest height to the
 * head. An instance runs once.
 */
final class ChainCheck {
    private static final String BLOCKS = "the blocks";

    /** Certificates per read, up to 10 kB each with 100 voters. */
    private static final int PAGE = 256;

    private final Copy copy;
    private final ChainStore store;
    private final ChainVerifier verifier;
    private final Consumer<VerifiedItem> out;
    private final ChainState head;
    private final DeferredSignatures signatures;
    private final VoterSets voters = new VoterSets();
    private MembershipProof proof;

    /** The certificate of the last height that has passed. */
    private CommitCertificate last;

    private long baseHeight = 1;
    private boolean isVerifiedAlready;

    /** Whether the voters come from the trusted block, and not from the genesis. */
    private boolean isAnchored;

    /** Prepares the check of a copy that claims this head. */
    ChainCheck(Copy copy, ChainVerifier verifier, ChainState head, Consumer<VerifiedItem> out) {
        this.copy = copy;
        this.store = copy.store();
        this.verifier = verifier;
        this.head = head;
        this.out = out;
        this.signatures = new DeferredSignatures(verifier.signatures());
        this.proof = new MembershipProof(verifier.genesis(), this::verifyLater, verifier.recoveries());
        CertifiedBlock genesis = CertifiedBlock.genesis(verifier.genesis());
        this.last = genesis.certificate();
        out.accept(new VerifiedItem.StoredBlock(genesis, List.of()));
    }

    private boolean verifyLater(PublicKey key, Bytes message, Signature signature) {
        return isVerifiedAlready || signatures.verify(key, message, signature);
    }

    VoterSets voters() {
        return voters;
    }

    /** Derives the voters from the genesis. */
    VerifiedItem.Chain fromGenesis() {
        noteVoters();
        long lowest = store.lowest();
        checkPruned(lowest);
        VerifiedItem.Chain chain = checkFrom(lowest);
        if (chain.baseHeight() > store.baseHeight()) {
            throw copy.corrupt(
                    "its certificates begin at %d, and not at %d".formatted(chain.baseHeight(), store.baseHeight()));
        }
        return chain;
    }

    /**
     * Takes the voters from the copy, and checks them against the commitment in the trusted block. That leaves the
     * certificates up to the last change of the membership unverifiable, so those heights are dropped.
     */
    VerifiedItem.Chain fromTrustedBlock() {
        isAnchored = true;
        long first = copy.firstUnchangedHeight();
        Membership claimed = claimedMembership();
        if (verifier.trustsVoters()) {
            voters.addEarlier(claimed);
        }
        // The signatures prove the branch's number, but not its height.
        Branch branch = claimed.branch();
        if (branch.isRewound() && !copy.changesBelow(first).contains(branch.height())) {
            throw copy.corrupt("it does not list its rewind block " + branch.height());
        }
        Closings closings = claimed.closings();
        if (closings.firstOpenSet() > claimed.number()
                || (closings.lastSettle() != 0 && !copy.changesBelow(first).contains(closings.lastSettle()))) {
            throw copy.corrupt("it names a closing block that it does not list");
        }
        proof = proof.startingAt(first, verifier.trustsVoters() ? claimed : withoutEarlierSets(claimed));
        noteVoters();
        copy.changesBelow(first).forEach(height -> out.accept(new VerifiedItem.MembershipChanged(height)));
        return checkFrom(first);
    }

    /** No block commits to the earlier sets, so the store of an unproven backup lacks them. */
    private static Membership withoutEarlierSets(Membership all) {
        return new Membership(
                all.number(),
                all.set(),
                List.of(),
                all.waiting(),
                all.deposits(),
                all.registered(),
                all.departing(),
                all.unseated(),
                all.branch(),
                all.closings());
    }

    private Membership claimedMembership() {
        return store.membership().orElseGet(() -> Membership.genesis(verifier.genesis().memberSet()));
    }

    /**
     * Checks what is left of the heights below the lowest block: certificates, and the blocks that changed the
     * membership.
     */
    private void checkPruned(long lowest) {
        store.lostChanges().stream()
                .findFirst()
                .ifPresent(lost -> {
                    throw copy.unproven("block " + lost + " changed the masternodes, and was pruned");
                });
        Set<Long> changes = Set.copyOf(copy.changesBelow(lowest));
        Bytes end = StoreCodec.key(lowest);
        List<Long> kept =
                copy.rows().keys(Column.BLOCKS, StoreCodec.key(1), end, changes.size() + 1).stream()
                        .map(StoreCodec::toHeight)
                        .toList();
        if (!changes.containsAll(kept)) {
            throw copy.corrupt("a block below " + lowest + " is neither pruned nor a change of the masternodes");
        }
        copy.rows()
                .pages(Column.CERTIFICATES, StoreCodec.key(1), PAGE)
                .flatMap(List::stream)
                .takeWhile(row -> row.key().compareTo(end) < 0)
                .forEach(row -> checkPruned(row, changes));
    }

    private void checkPruned(Database.Row row, Set<Long> changes) {
        long height = StoreCodec.toHeight(row.key());
        if (changes.contains(height)) {
            CertifiedBlock block = store.checkedBlock(height);
            boolean isChange = take(block, true);
            out.accept(
                    isChange
                            ? new VerifiedItem.StoredBlock(block, List.of())
                            : new VerifiedItem.PrunedHeight(block.certificate()));
            return;
        }
        CommitCertificate certificate =
                copy.rows().decode(() -> "certificate " + height, row.value(), StoreCodec::toCertificate);
        if (certificate.height() != height) {
            throw copy.corrupt("the certificate at " + height + " is of another height");
        }
        take(certificate, () -> proof.takePruned(certificate), true);
        out.accept(new VerifiedItem.PrunedHeight(certificate));
    }

    /** Checks the blocks from this height to the head, and the state that they lead to. */
    private VerifiedItem.Chain checkFrom(long lowest) {
        boolean followsGap = lowest > 1 && !isAnchored;
        UndoCheck undo = new UndoCheck(lowest - 1, Optional.of(last.utxo()).filter(_ -> last.height() == lowest - 1));
        BlockHeader newest = verifier.genesis().block().header();
        for (long height = lowest; height <= head.height(); height++) {
            CertifiedBlock block = store.checkedBlock(height);
            newest = block.block().header();
            if (last.height() == height - 1 && !newest.previousHash().equals(last.block())) {
                throw copy.corrupt("block " + height + " does not follow block " + (height - 1));
            }
            take(block, followsGap && height == lowest);
            if (isAnchored && height == verifier.trusted().orElseThrow().height()) {
                requireCommitment(block);
            }
            out.accept(new VerifiedItem.StoredBlock(block, undo.take(block, store.ledger().spentBy(height))));
        }
        signatures.finish();
        if (!withoutEarlierSets(claimedMembership()).equals(withoutEarlierSets(proof.members()))) {
            throw refusal(head.height(), "its membership does not match its blocks", followsGap);
        }
        UtxoAccumulator outputs = checkOutputs();
        if (!head.equals(ChainState.at(newest, verifier.genesis().schedule(), outputs))) {
            throw copy.corrupt("the head and its block differ");
        }
        if (!undo.holds(outputs)) {
            throw copy.corrupt("the undo data does not match the blocks");
        }
        return new VerifiedItem.Chain(
                head,
                verifier.genesis().rulesAfter(newest).orElseThrow(),
                proof.members(),
                lowest,
                baseHeight,
                undo.completeAbove());
    }

    /** The proof has compared the commitment, if the block has one. */
    private void requireCommitment(CertifiedBlock trusted) {
        if (BlockTerms.membershipOf(trusted.block()).isEmpty() && !verifier.trustsVoters()) {
            throw StoreException.votersNotCommitted(copy.directory(), trusted.height());
        }
    }

    /** Returns whether the block changes the membership. */
    private boolean take(CertifiedBlock block, boolean isInGap) {
        Membership before = proof.members();
        take(block.certificate(), () -> proof.take(block), isInGap);
        boolean isChange = !proof.members().equals(before);
        if (isChange) {
            out.accept(new VerifiedItem.MembershipChanged(block.height()));
        }
        return isChange;
    }

    private void take(CommitCertificate certificate, Supplier<Optional<String>> rule, boolean isInGap) {
        long height = certificate.height();
        verifier.trusted()
                .filter(trusted -> !trusted.admits(height, certificate.block()))
                .ifPresent(trusted -> {
                    throw StoreException.untrusted(
                            copy.directory(), height, certificate.block().toHex(), trusted.hash().toHex());
                });
        isVerifiedAlready = copy.wasVerified().test(certificate);
        signatures.require(rule, why -> refusal(height, why, isInGap));
        if (height != last.height() + 1) {
            baseHeight = height;
        }
        last = certificate;
        noteVoters();
        copy.progress().report(BLOCKS, (double) height / head.height());
    }

    private void noteVoters() {
        voters.add(proof.members(), last.round() == RecoveryId.ROUND);
    }

    /** Among pruned blocks and right after them, a fault may only show that a change of the membership is missing. */
    private StoreException refusal(long height, String why, boolean isInGap) {
        return isInGap
                ? copy.unproven("block " + height + ": " + why)
                : StoreException.unproven(copy.directory(), height, why);
    }

    /** The digest does not cover an output's address, which must follow from its script. */
    private UtxoAccumulator checkOutputs() {
        UtxoAccumulator sum = UtxoAccumulator.EMPTY;
        List<Utxo> page = store.ledger().outputsFrom(Bytes.EMPTY);
        while (!page.isEmpty()) {
            for (Utxo output : page) {
                if (!output.address().equals(output.scriptPubkey().toUtf8())) {
                    throw copy.corrupt("output " + output.outpoint() + " has another address than its script");
                }
            }
            sum = sum.plus(ParallelAccumulator.of(page));
            out.accept(new VerifiedItem.Outputs(page));
            OutPoint reached = page.getLast().outpoint();
            copy.progress().report(ProgressListener.UTXO_SET, reached.txid());
            page = store.ledger().outputsFrom(LedgerCodec.after(Bincode.encode(reached)));
        }
        if (!sum.digest().equals(last.utxo())) {
            throw copy.corrupt("the UTXO set does not match the head");
        }
        return sum;
    }
}
