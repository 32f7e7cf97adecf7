package io.timecoin.simulator.check;

import static io.timecoin.simulator.network.Violation.require;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.certificate.commit.SignedBytes;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.Rewards;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.sync.BlockSource;
import io.timecoin.simulator.history.DecidedChain;
import io.timecoin.simulator.history.NetworkHistory;
import io.timecoin.simulator.history.Quorums;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the blocks of every run (consensus.md, Guarantees), and records them: each height has one block, a valid
 * certificate, the correct reward, one UTXO set and one membership; no node loses a height or halts.
 */
final class ChainChecker implements Checker {
    private record Precommit(Hash block, int round, CommitSignature signed) {}

    private final Hash chainId;
    private final boolean paysOnlyVoters;
    private final SignatureVerifier signatures;
    private final TransactionRules rules;
    private final NetworkHistory history;
    private final DecidedChain chain;

    /** All nodes hold the same signatures, so each is verified only once. */
    private final Set<Precommit> verified = new HashSet<>();

    private final Map<VirtualNode, Long> heights = new HashMap<>();
    private final Set<VirtualNode> disowned = new HashSet<>();

    /** For each extra block, the fees since the last scheduled one. */
    private final Map<Hash, Long> carriedFees = new HashMap<>();

    private long commits;

    ChainChecker(Genesis genesis, SignatureVerifier signatures, NetworkHistory history) {
        this.chainId = genesis.hash();
        this.paysOnlyVoters = genesis.admission() == AdmissionRule.ENDORSED;
        this.signatures = signatures;
        this.rules = new TransactionRules(genesis.type(), chainId, signatures);
        this.history = history;
        this.chain = history.chain();
    }

    /** Returns the number of commits across all nodes. */
    long commits() {
        return commits;
    }

    /** Allows a node that lost its blocks to restart at a lower height. */
    void allowHeightReset(VirtualNode node) {
        heights.remove(node);
    }

    /** Stops checking a node that is about to follow a competing chain. */
    void exclude(VirtualNode node) {
        disowned.add(node);
    }

    @Override
    public void started(VirtualNode node) {
        if (node.isByzantine()) {
            history.quorums().distrust(node.publicKey());
        }
        if (disowned.contains(node)) {
            return;
        }
        long before = heights.getOrDefault(node, 0L);
        require(node.height() >= before, "%s starts at height %d and had %d", node, node.height(), before);
        BlockSource pregenerated = node.disk().load().blocks();
        for (long next = chain.height() + 1; next <= node.height(); next++) {
            CertifiedBlock block = pregenerated.block(next).orElseThrow();
            chain.add(block.block(), block.certificate().utxo());
        }
        history.of(node).moveTo(node.height());
    }

    @Override
    public void performed(VirtualNode node, NodeEffect effect) {
        if (disowned.contains(node)) {
            return;
        }
        switch (effect) {
            case Write.Commit commit -> committed(node, commit);
            case Write.SaveBackfilled(CertifiedBlock block) -> checkBackfilled(node, block);
            case Write.SaveLostChange(CertifiedBlock block) -> checkBackfilled(node, block);
            case Write.ReplaceCertificate(CommitCertificate certificate) -> check(certificate);
            case Write.Rebuild(long height) -> throw new Violation(node + " rebuilds its UTXO set at height " + height);
            case NodeReport.Halted(String reason) -> throw new Violation(node + " halts: " + reason);
            case NodeEffect _ -> {}
        }
    }

    @Override
    public void made(VirtualNode node, NodeEffect effect) {
        if (effect instanceof Write.Commit commit && !disowned.contains(node)) {
            history.of(node).moveTo(commit.block().height());
        }
    }

    private void checkBackfilled(VirtualNode node, CertifiedBlock block) {
        check(block.certificate());
        require(
                block.block().hash().equals(chain.at(block.height()).block())
                        && BlockRules.faultOfBody(block.block()).isEmpty(),
                "%s keeps another block at height %d",
                node,
                block.height());
    }

    private void committed(VirtualNode node, Write.Commit commit) {
        commits++;
        Block block = commit.block().block();
        Hash utxo = commit.after().utxo().digest();
        heights.put(node, block.height());
        if (block.height() > chain.height()) {
            checkRewards(block, commit.changes());
            block.transactions().forEach(payment -> checkSignatures(block, payment));
            require(
                    block.header().version() >= chain.rules().number(),
                    "block %d returns to rule set %d",
                    block.height(),
                    block.header().version());
            chain.add(block, utxo);
        }
        DecidedChain.Decided first = chain.at(block.height());
        require(
                first.block().equals(block.hash()) && first.utxo().equals(utxo),
                "%s commits %s with the UTXO set %s at height %d, where %s with %s is committed",
                node,
                block.hash(),
                utxo,
                block.height(),
                first.block(),
                first.utxo());
        require(
                commit.membership().orElse(chain.at(block.height() - 1).membership()).equals(first.membership()),
                "%s has a different membership after height %d",
                node,
                block.height());
        check(commit.block().certificate());
        checkBranch(node, commit.block().certificate());
    }

    /** Only a closing block holds payments that no quorum has checked before. */
    private void checkSignatures(Block block, Transaction payment) {
        require(
                !history.payments().certifiedIn(payment.txid()).isEmpty()
                        || payment.spends().isEmpty()
                        || rules.faultOfSignatures(payment).isEmpty(),
                "block %d holds %s, which its owner has not signed",
                block.height(),
                payment.txid());
    }

    /** A node can count its own precommit before it has stored or sent it. */
    private void checkBranch(VirtualNode node, CommitCertificate certificate) {
        for (CommitSignature signed : certificate.signatures()) {
            if (signed.voter().equals(node.publicKey())) {
                history.voided().votedAgain(signed.signature());
            }
            require(
                    !history.voided().contains(signed.signature()),
                    "%s commits block %d with a precommit of a dropped branch",
                    node,
                    certificate.height());
        }
    }

    /** Checks the supply: the members share the reward of each slot and all fees, and an extra block pays nothing. */
    private void checkRewards(Block block, List<UtxoChange> changes) {
        Membership before = chain.at(block.height() - 1).membership();
        List<Member> members = (paysOnlyVoters ? before.set() : before.registered()).members();
        long fees = carriedFees.getOrDefault(block.header().previousHash(), 0L) + fees(block, changes);
        boolean isScheduled = block.header().timestamp() == chain.slotAfter(block.height() - 1).getEpochSecond();
        if (!isScheduled) {
            carriedFees.put(block.hash(), fees);
            require(block.header().blockReward() == fees, "block %d carries other fees than %d", block.height(), fees);
        }
        List<Long> due =
                isScheduled
                        ? Rewards.split(
                                Rewards.perBlock(members.size()) + fees, members.stream().map(Member::tier).toList())
                        : List.of();
        List<Long> paid =
                block.transactions().getFirst().outputs().stream()
                        .map(TxOutput::value)
                        .filter(value -> value > 0)
                        .toList();
        require(paid.equals(due), "block %d pays %s", block.height(), paid);
    }

    private static long fees(Block block, List<UtxoChange> changes) {
        long fees = block.transactions().getFirst().outputs().stream().mapToLong(TxOutput::value).sum();
        for (UtxoChange change : changes) {
            fees +=
                    switch (change) {
                        case UtxoChange.Created(Utxo utxo) -> -utxo.value();
                        case UtxoChange.Spent(Utxo utxo) -> utxo.value();
                    };
        }
        return fees;
    }

    /** Does not use the node's verifier, whose mistakes it must find. */
    private void check(CommitCertificate certificate) {
        DecidedChain.Decided decided = chain.at(certificate.height());
        require(
                decided.block().equals(certificate.block()) && decided.utxo().equals(certificate.utxo()),
                "the certificate does not match the decided block: %s",
                certificate);
        // Only nodes that accept the recovery record commit such a block; scenarios check that.
        if (certificate.round() == RecoveryId.ROUND) {
            return;
        }
        MemberSet voters = chain.votersAt(certificate.height());
        List<CommitSignature> precommits = certificate.signatures();
        require(
                precommits.size() >= Quorums.of(voters)
                        && precommits.stream().map(CommitSignature::voter).distinct().count() == precommits.size()
                        && precommits.stream()
                                .allMatch(signed -> voters.contains(signed.voter()) && holds(certificate, signed)),
                "the certificate is invalid: %s",
                certificate);
    }

    private boolean holds(CommitCertificate certificate, CommitSignature signed) {
        return !verified.add(new Precommit(certificate.block(), certificate.round(), signed))
                || signatures.verify(
                        signed.voter(),
                        SignedBytes.vote(
                                chain.at(certificate.height())
                                        .membership()
                                        .branch()
                                        .votingId(chainId, certificate.height()),
                                certificate.height(),
                                certificate.round(),
                                VoteStep.PRECOMMIT,
                                Optional.of(certificate.block()),
                                certificate.utxo()),
                        signed.signature());
    }
}
