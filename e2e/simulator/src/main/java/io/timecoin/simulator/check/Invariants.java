package io.timecoin.simulator.check;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.certificate.commit.ConsensusVerifier;
import io.timecoin.node.certificate.commit.HeightContext;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.certificate.commit.Verification.Ok;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.Rewards;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.consensus.ConsensusWire;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.sync.BlockSource;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import io.timecoin.node.wire.ExtensionMessage;
import io.timecoin.node.wire.Message;
import io.timecoin.simulator.network.NetworkObserver;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Checks the safety properties of every run (consensus.md, Guarantees): each height has one block, a valid certificate,
 * the correct reward, one UTXO set and one membership; no honest node double-signs or sends a signature before
 * persisting it; no node loses a height or halts.
 */
final class Invariants implements NetworkObserver {
    private static final String PROPOSAL = "PROPOSAL";

    private record Decided(Hash block, Hash utxo) {}

    private record Round(long height, int number) {}

    private record SigningPosition(String key, long height, long round, String kind) {}

    private final Genesis genesis;
    private final Hash chainId;
    private final SignatureVerifier signatures;
    private final Predicate<VirtualNode> excused;
    private final TreeMap<Long, Decided> decided = new TreeMap<>();
    private final TreeMap<Long, Membership> membership = new TreeMap<>();
    private final Map<Round, Map<PublicKey, CommitSignature>> verified = new HashMap<>();
    private final Map<SigningPosition, Bytes> signed = new HashMap<>();
    private final Map<VirtualNode, Long> heights = new HashMap<>();
    private final Set<VirtualNode> disowned = new HashSet<>();
    private long commits;

    /**
     * Creates the checker for one network.
     *
     * @param excused selects the nodes whose keys may double-sign
     */
    Invariants(Genesis genesis, SignatureVerifier signatures, Predicate<VirtualNode> excused) {
        this.genesis = genesis;
        this.chainId = genesis.hash();
        this.signatures = signatures;
        this.excused = excused;
        ChainState first = ChainState.genesis(genesis);
        decided.put(0L, new Decided(first.hash(), first.utxo().digest()));
        membership.put(0L, Membership.genesis(genesis.memberSet()));
    }

    /** Returns the number of commits across all nodes. */
    long commits() {
        return commits;
    }

    /** Whether the key of the node has signed a proposal. */
    boolean hasProposed(VirtualNode node) {
        String key = node.signer().publicKey().toHex();
        return signed.keySet().stream()
                .anyMatch(place -> place.key().equals(key) && place.kind().equals(PROPOSAL));
    }

    /** Allows a node that lost its blocks to restart at a lower height. */
    void allowHeightReset(VirtualNode node) {
        heights.remove(node);
    }

    /** Stops checking a node that is about to follow a rival chain. */
    void exclude(VirtualNode node) {
        disowned.add(node);
    }

    @Override
    public void started(VirtualNode node) {
        if (disowned.contains(node)) {
            return;
        }
        long before = heights.getOrDefault(node, 0L);
        require(
                node.height() >= before,
                "%s starts at height %d and had %d".formatted(node, node.height(), before));
        BlockSource blocks = node.disk().load().blocks();
        for (long next = decided.lastKey() + 1; next <= node.height(); next++) {
            blocks.block(next).ifPresent(this::recordPregenerated);
        }
    }

    /** Records a pregenerated block that no running node committed. */
    private void recordPregenerated(CertifiedBlock block) {
        decided.put(block.height(), new Decided(block.block().hash(), block.certificate().utxo()));
        trackMembership(block.block());
    }

    private void trackMembership(Block block) {
        membership.put(
                block.height(),
                membership
                        .lastEntry()
                        .getValue()
                        .after(block, genesis.type(), genesis.admission()));
    }

    /** Returns the voters of a height. */
    private MemberSet members(long height) {
        return membership.floorEntry(height - 1).getValue().set();
    }

    @Override
    public void performed(VirtualNode node, NodeEffect effect) {
        if (disowned.contains(node)) {
            return;
        }
        switch (effect) {
            case Write.Commit(CertifiedBlock block, ChainState after, var changes, var changed) ->
                    committed(node, block, after, changes, changed);
            case Write.SaveBackfilled(CertifiedBlock block) -> checkBackfilled(node, block);
            case Write.ReplaceCertificate(CommitCertificate certificate) -> check(certificate);
            case NodeAction.Send(_, Message message) -> sent(node, message);
            case Write.Rebuild(long height) ->
                    throw new Violation(node + " rebuilds its UTXO set at height " + height);
            case NodeReport.Halted(String reason) ->
                    throw new Violation(node + " halts: " + reason);
            case Write _,
                    NodeAction _,
                    NodeEffect.Arm _,
                    NodeEffect.Restart _,
                    NodeEffect.Stop _ -> {}
        }
    }

    private void checkBackfilled(VirtualNode node, CertifiedBlock block) {
        check(block.certificate());
        require(
                block.block().hash().equals(decidedAt(block.height()).block())
                        && BlockRules.faultOfBody(block.block()).isEmpty(),
                "%s keeps another block at height %d".formatted(node, block.height()));
    }

    private void committed(
            VirtualNode node,
            CertifiedBlock block,
            ChainState after,
            List<UtxoChange> changes,
            Optional<Membership> changed) {
        commits++;
        heights.put(node, block.height());
        Decided here = new Decided(block.block().hash(), after.utxo().digest());
        Decided first = decided.putIfAbsent(block.height(), here);
        require(
                first == null || first.equals(here),
                "%s commits %s at height %d, where %s is committed"
                        .formatted(node, here, block.height(), first));
        if (first == null) {
            checkRewards(block.block(), changes);
            trackMembership(block.block());
        }
        require(
                changed.orElse(membership.floorEntry(block.height() - 1).getValue())
                        .equals(membership.get(block.height())),
                "%s has a different membership after height %d".formatted(node, block.height()));
        check(block.certificate());
    }

    /** Checks that the members share the reward and the fees. */
    private void checkRewards(Block block, List<UtxoChange> changes) {
        List<Member> members =
                membership.floorEntry(block.height() - 1).getValue().registered().members();
        List<Long> due =
                Rewards.split(
                        Rewards.perBlock(members.size()) + fees(block, changes),
                        members.stream().map(Member::tier).toList());
        List<Long> paid =
                block.transactions().getFirst().outputs().stream()
                        .map(TxOutput::value)
                        .filter(value -> value > 0)
                        .toList();
        require(paid.equals(due), "block %d pays %s".formatted(block.height(), paid));
    }

    private static long fees(Block block, List<UtxoChange> changes) {
        long fees =
                block.transactions().getFirst().outputs().stream().mapToLong(TxOutput::value).sum();
        for (UtxoChange change : changes) {
            fees +=
                    switch (change) {
                        case UtxoChange.Created(Utxo utxo) -> -utxo.value();
                        case UtxoChange.Spent(Utxo utxo) -> utxo.value();
                    };
        }
        return fees;
    }

    private void check(CommitCertificate certificate) {
        Decided here = decidedAt(certificate.height());
        Decided below = decidedAt(certificate.height() - 1);
        if (!here.equals(new Decided(certificate.block(), certificate.utxo()))) {
            throw new Violation("the certificate does not match the decided block: " + certificate);
        }
        // Only nodes that accept the recovery record commit such a block; scenarios check that.
        if (certificate.round() == RecoveryId.ROUND) {
            return;
        }
        MemberSet members = members(certificate.height());
        List<CommitSignature> precommits = certificate.signatures();
        boolean holds = precommits.size() >= members.quorum() && areOfDifferentVoters(precommits);
        // All nodes hold the same signatures, so each is verified only once.
        Map<PublicKey, CommitSignature> seen =
                verified.computeIfAbsent(
                        new Round(certificate.height(), certificate.round()), _ -> new TreeMap<>());
        if (precommits.stream().anyMatch(signed -> !signed.equals(seen.get(signed.voter())))) {
            precommits.forEach(signed -> seen.put(signed.voter(), signed));
            HeightContext context =
                    new HeightContext(chainId, certificate.height(), below.block(), members);
            holds &= new ConsensusVerifier(context, signatures).verify(certificate) instanceof Ok;
        }
        if (!holds) {
            throw new Violation("the certificate is invalid: " + certificate);
        }
    }

    private static boolean areOfDifferentVoters(List<CommitSignature> sorted) {
        return IntStream.range(1, sorted.size())
                .allMatch(i -> sorted.get(i - 1).voter().compareTo(sorted.get(i).voter()) < 0);
    }

    private Decided decidedAt(long height) {
        return Optional.ofNullable(decided.get(height))
                .orElseThrow(() -> new Violation("nothing is decided at height " + height));
    }

    private void sent(VirtualNode node, Message message) {
        String own = node.signer().publicKey().toHex();
        if (message instanceof BlockVote vote && vote.voter().equals(own)) {
            var extension = vote.extension().orElseThrow();
            checkSignedOnce(
                    node,
                    new SigningPosition(
                            own, vote.height(), extension.round(), extension.phase().name()),
                    vote.signature(),
                    record ->
                            record.votes().stream()
                                    .anyMatch(known -> ConsensusWire.toWire(known).equals(vote)));
        } else if (message instanceof BlockProposal proposal && proposal.proposer().equals(own)) {
            checkSignedOnce(
                    node,
                    new SigningPosition(own, proposal.block().height(), proposal.round(), PROPOSAL),
                    proposal.signature(),
                    record ->
                            record.proposals().stream()
                                    .anyMatch(known ->
                                            known.signature()
                                                    .bytes()
                                                    .equals(proposal.signature())));
        } else if (message instanceof ExtensionMessage.CompactProposal compact) {
            sent(node, compact.outline());
        }
    }

    /**
     * Checks that a node signs each height, round and step once, and that before sending it persisted either the
     * message or its advance to a later round or height.
     */
    private void checkSignedOnce(
            VirtualNode node,
            SigningPosition place,
            Bytes signature,
            Predicate<ConsensusRecord> holds) {
        if (excused.test(node)) {
            return;
        }
        Bytes first = signed.putIfAbsent(place, signature);
        require(first == null || first.equals(signature), node + " signs twice: " + place);
        require(
                first != null
                        || node.disk()
                                .record()
                                .filter(holds.or(record -> isBeyond(record, place)))
                                .isPresent(),
                node + " sends a message that it has not persisted: " + place);
    }

    private static boolean isBeyond(ConsensusRecord record, SigningPosition place) {
        return record.height() > place.height()
                || (record.height() == place.height() && record.round() > place.round() + 1);
    }

    private static void require(boolean holds, String sentence) {
        if (!holds) {
            throw new Violation(sentence);
        }
    }
}
