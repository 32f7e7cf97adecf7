package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.MembershipProof;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.consensus.ConsensusWire;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.core.finality.FinalityWire;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.Branch;
import io.timecoin.node.recovery.PendingRewind;
import io.timecoin.node.wire.ConsensusMessage;
import io.timecoin.node.wire.ExtensionMessage.ChainStatus;
import io.timecoin.node.wire.FinalityMessage.FinalityProofs;
import io.timecoin.node.wire.Message;
import io.timecoin.simulator.actor.SurvivorGroup;
import io.timecoin.simulator.actor.Treasury;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four voters of a closed chain are rewound to a backup (rewind.md, How a rewind works). */
class RewindTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    private final Set<Message> consensusMessages = new LinkedHashSet<>();
    private final List<NodeReport> reports = new ArrayList<>();
    private final VirtualNetwork network =
            new VirtualNetwork(4, 1, this::observe, AdmissionRule.CLOSED, Treasury.allocations());
    private final List<VirtualNode> voters = List.copyOf(network.nodes());
    private final VirtualNode first = voters.getFirst();
    private final VirtualNode last = voters.getLast();
    private final Transaction dropped = new Treasury(network).pay(1, 1);
    private final Transaction conflicting = new Treasury(network).pay(1, 2);
    private VirtualDisk backup = first.disk();

    @BeforeEach
    void backUp() {
        network.nodes().forEach(VirtualNode::exemptFromLiveness);
        network.startAll();
        network.await(SOON, () -> network.reached(3), "three blocks");
        backup = first.disk().snapshot();
    }

    @Test
    void theCertificateOfADroppedPaymentCountsNeitherBeforeNorAfterTheRewindBlock() {
        Message proof = confirmAndProve(dropped);
        rewind(voters);
        network.start(first);
        network.start(last);
        network.run(SOON);

        send(last, first, proof);
        network.run(Duration.ofSeconds(1));
        assertThat(first.disk().certified()).isEmpty();
        assertThat(first.status().payments().reason()).startsWith("waits for the rewind block");

        network.startAll();
        awaitNewBranch(voters);
        first.deliver(new NodeEvent.Submitted(0, conflicting));
        network.run(Duration.ofMillis(1));
        voters.subList(0, 3).forEach(voter -> send(last, voter, proof));
        awaitInBlock(conflicting);
        assertThat(voters).noneMatch(voter -> voter.disk().certified().contains(dropped.txid()));
    }

    @Test
    void aPaymentThatWasFinalInTheBackupEntersABlock() {
        first.deliver(new NodeEvent.Submitted(0, dropped));
        network.await(SOON, () -> first.disk().certified().contains(dropped.txid()), "it is final");
        backup = first.disk().snapshot();
        rewind(voters);
        network.startAll();
        voters.forEach(voter -> voter.deliver(new NodeEvent.Submitted(0, conflicting)));

        awaitInBlock(dropped);

        assertThat(certificate(dropped).set()).isEqualTo(branch(first).firstSet());
    }

    @ParameterizedTest(name = "after an earlier rewind from the same backup: {0}")
    @ValueSource(booleans = {false, true})
    void noVoteOrCommitOfADroppedBranchCountsEvenFromAVoter(boolean isSecond) {
        if (isSecond) {
            rewind(voters);
            consensusMessages.clear();
            network.startAll();
            awaitNewBranch(voters);
        }
        confirmAndProve(dropped);
        Branch old = branch(first);
        for (long height = backup.head().height() + 1; height <= first.height(); height++) {
            consensusMessages.add(ConsensusWire.toWire(first.block(height).orElseThrow().certificate()));
        }
        List<Message> replayed = List.copyOf(consensusMessages);
        rewind(voters);
        network.run(Duration.ofSeconds(1));
        network.startAll();

        for (int step = 0; step < 100; step++) {
            voters.subList(0, 3).forEach(voter -> replayed.forEach(message -> send(last, voter, message)));
            network.run(Duration.ofMillis(step < 80 ? 5 : 200));
        }

        awaitNewBranch(voters.subList(0, 3));
        assertThat(branch(first).firstSet()).isGreaterThan(old.firstSet());
        assertThat(reports)
                .noneMatch(report -> report instanceof NodeReport.Halted || report instanceof NodeReport.EvidenceFound);
        first.deliver(new NodeEvent.Submitted(0, conflicting));
        awaitInBlock(conflicting);
    }

    @Test
    void aFullNodeThatKeptRunningServesNoDroppedBlockAndStopsCallingPaymentsFinal() {
        VirtualNode full = network.add(network.keys().signer("full"));
        full.exemptFromLiveness();
        network.start(full);
        network.run(Duration.ofSeconds(10));
        full.deliver(new NodeEvent.Submitted(0, dropped));
        network.await(SOON, () -> full.disk().certified().contains(dropped.txid()), "it is final");
        network.conditions().drop((from, _, message) -> from == full && message instanceof FinalityProofs);
        rewind(voters);

        network.start(first);
        network.run(SOON);
        assertThat(first.height()).isEqualTo(backup.head().height());
        network.startAll();
        awaitNewBranch(voters);

        network.await(SOON, () -> full.status().readiness().conflicts(), "it learns of the rewind");
        voters.subList(1, 4).forEach(VirtualNode::crash);
        network.run(SOON);
        assertThat(full.status().readiness().conflicts()).as("after it has lost its voters").isTrue();
        assertThat(full.core().finality().contents().pending()).isEmpty();
        assertThat(full.core().finality().contents().certificate(dropped.txid())).isEmpty();

        full.crash();
        network.start(full);
        network.run(SOON);
        assertThat(full.status().readiness().conflicts()).as("after a restart").isTrue();
        assertThat(full.core().finality().contents().certificate(dropped.txid())).isEmpty();

        first.crash();
        rewind(voters);
        network.start(first);
        network.start(voters.get(1));
        network.run(SOON);
        full.crash();
        assertThat(full.disk().load().rewindWitnesses().voters())
                .as("while its voters are rewound again")
                .hasSize(voters.size());
    }

    @Test
    void nodesWithoutASettingFollowTheNewBranchAndProveItsVoters() {
        VirtualNode stopped = network.add(network.keys().signer("stopped at the backup"));
        stopped.disk().restore(backup);
        confirmAndProve(dropped);
        rewind(voters);
        network.startAll();
        awaitNewBranch(network.nodes());
        VirtualNode fresh = network.add(network.keys().signer("new"));
        network.start(fresh);

        first.deliver(new NodeEvent.Submitted(0, conflicting));
        awaitInBlock(conflicting);
        network.await(
                SOON, () -> fresh.disk().transactions().contains(conflicting.txid()), "the new node has the payment");

        MembershipProof proof = new MembershipProof(network.genesis(), network.keys());
        CertifiedBlock head = first.block(first.height()).orElseThrow();
        assertThat(proof.take(head)).as("without the rewind block").isPresent();
        assertThat(proof.take(first.block(branch(first).height()).orElseThrow())).isEmpty();
        assertThat(proof.take(head)).isEmpty();
        assertThat(proof.members().number()).isEqualTo(branch(first).firstSet());
    }

    @Test
    void aVoterThatIsRewoundLateJoinsTheBranchAndApproves() {
        confirmAndProve(dropped);
        rewind(voters);
        voters.subList(0, 3).forEach(network::start);
        network.run(SOON);

        network.start(last);
        awaitNewBranch(voters);
        first.crash();
        last.deliver(new NodeEvent.Submitted(0, conflicting));

        network.await(
                SOON,
                () -> last.disk().transactions().contains(conflicting.txid()),
                "a payment that needs its approval");
        assertThat(reports).noneMatch(NodeReport.RewindSkipped.class::isInstance);
    }

    @Test
    void aLateVoterCompletesARewindBlockOnWhichTheOthersAreLocked() {
        rewind(voters);
        network.conditions()
                .drop((_, _, message) ->
                        message instanceof ConsensusMessage.BlockVote vote
                                && !vote.extension().orElseThrow().utxo().equals(Hash.ZERO));
        voters.subList(0, 3).forEach(network::start);
        network.await(
                SOON,
                () ->
                        voters.subList(0, 3).stream()
                                .allMatch(voter -> voter.disk().record().orElseThrow().locked().isPresent()),
                "they are locked");
        voters.get(2).crash();
        network.run(SOON);
        network.conditions().stopDropping();

        network.start(last);

        awaitNewBranch(network.up());
    }

    @Test
    void aVoterWithAnOlderBackupSyncsToTheBranchOfTheOthers() {
        VirtualDisk older = backup;
        confirmAndProve(dropped);
        backup = first.disk().snapshot();
        rewind(voters);
        long newer = backup.head().height();
        backup = older;
        rewind(List.of(last));

        network.startAll();

        awaitNewBranch(voters);
        assertThat(branch(last).height()).isEqualTo(newer + 1);
    }

    @Test
    void votersThatAloneWereRewoundFollowTheOthersAndSaySo() {
        network.crashAll();
        backup = network.highest().disk().snapshot();
        rewind(voters.subList(0, 2));

        network.startAll();
        network.run(Duration.ofSeconds(5));
        first.deliver(new NodeEvent.Submitted(0, conflicting));

        awaitInBlock(conflicting);
        assertThat(branch(first)).isEqualTo(Branch.ORIGINAL);
        assertThat(reports).filteredOn(NodeReport.RewindSkipped.class::isInstance).hasSize(2);
    }

    @Test
    void rewoundSurvivorsWithoutAQuorumRecoverAndThenBeginTheBranch() {
        confirmAndProve(dropped);
        rewind(voters);
        List<VirtualNode> survivors = voters.subList(0, 2);
        survivors.forEach(network::start);
        network.run(SOON);

        new SurvivorGroup(new Simulation(1, List.of()), network, survivors).recover();

        awaitNewBranch(survivors);
        first.deliver(new NodeEvent.Submitted(0, conflicting));
        awaitInBlock(conflicting);
    }

    @Test
    void aVoterKeepsTheStartThatOthersHaveVouchedForWhenOneOfThemIsGone() {
        rewind(voters);
        network.conditions().drop((_, _, message) -> message instanceof ConsensusMessage);
        voters.subList(0, 2).forEach(network::start);
        network.run(Duration.ofSeconds(5));
        network.start(last);
        network.run(Duration.ofSeconds(5));

        first.crash();
        last.crash();

        assertThat(last.disk().load().rewind()).isEqualTo(first.disk().load().rewind());
    }

    @Test
    void aLateVoterThatOnlyTwoOthersCanVouchForCompletesTheirQuorumWithoutAWarning() {
        rewind(voters);
        voters.subList(1, 4).forEach(network::start);
        network.run(SOON);
        last.crash();

        network.start(first);
        network.await(SOON, () -> branch(first).isRewound(), "it has the rewind block");
        first.crash();
        network.start(first);

        awaitNewBranch(network.up());
        assertThat(reports).noneMatch(NodeReport.RewindSkipped.class::isInstance);
    }

    @Test
    void aLateVoterThatOnlyOneOtherVouchesForIsNotReadyAndSaysWhatToDo() {
        rewind(voters);
        voters.subList(1, 4).forEach(network::start);
        network.run(SOON);
        network.conditions().drop((from, to, message) -> to == first && from != last && message instanceof ChainStatus);

        network.start(first);
        network.run(SOON);

        assertThat(first.status().readiness().ready()).isFalse();
        assertThat(first.status().readiness().reason()).contains("without --rewind");
    }

    @Test
    void aFaultyVoterThatShowsAnEarlierRewindBlockNeitherStopsTheNextRewindNorMakesAVoterUnready() {
        rewind(voters);
        network.startAll();
        awaitNewBranch(voters);
        CertifiedBlock earlier = first.block(branch(first).height()).orElseThrow();
        List<VirtualNode> honest = voters.subList(0, 3);
        rewind(voters);
        network.run(SOON);
        last.corrupt((message, _) ->
                switch (message) {
                    case ChainStatus _ ->
                            List.of(
                                    new ChainStatus(
                                            earlier.height(),
                                            earlier.block().hash(),
                                            Optional.of(ConsensusWire.toWire(earlier.certificate())),
                                            Optional.of(Long.MAX_VALUE),
                                            Optional.of(new Branch(earlier.height(), network.now().toEpochMilli())),
                                            Optional.empty()));
                    case ConsensusMessage _ -> List.of();
                    case Message other -> List.of(other);
                });
        network.conditions().drop((_, _, message) -> message instanceof ConsensusMessage);

        network.start(last);
        honest.forEach(network::start);
        network.run(SOON);

        assertThat(honest).allMatch(voter -> voter.status().signsBlocks());
        network.conditions().stopDropping();
        awaitNewBranch(honest);
        assertThat(honest).allMatch(voter -> voter.status().readiness().ready());
    }

    @Test
    void theCertificateOfADroppedRewindBlockProvesNoHeight() {
        VirtualDisk older = backup;
        network.run(Duration.ofMinutes(2));
        backup = first.disk().snapshot();
        rewind(voters);
        network.startAll();
        awaitNewBranch(voters);
        CertifiedBlock rehearsed = first.block(branch(first).height()).orElseThrow();
        Message status =
                new ChainStatus(
                        rehearsed.height(),
                        rehearsed.block().hash(),
                        Optional.of(ConsensusWire.toWire(rehearsed.certificate())),
                        Optional.empty(),
                        Optional.of(new Branch(rehearsed.height(), Long.MAX_VALUE)),
                        Optional.empty());
        backup = older;
        rewind(voters);
        network.startAll();
        network.await(
                SOON, () -> voters.stream().allMatch(voter -> branch(voter).isRewound()), "they have the rewind block");

        voters.subList(0, 3).forEach(voter -> send(last, voter, status));
        network.run(Duration.ofMillis(50));

        assertThat(first.height()).isLessThan(rehearsed.height());
        assertThat(first.status().sync().target()).isLessThan(rehearsed.height());
        awaitNewBranch(voters.subList(0, 3));
    }

    @Test
    void aChainThatWasRewoundUnderClocksInTheFutureIsRewoundAgain() {
        rewind(voters);
        voters.forEach(voter -> voter.skewClock(Duration.ofDays(1)));
        network.startAll();
        network.await(SOON, () -> branch(first).isRewound(), "the first rewind block");
        backup = first.disk().snapshot();
        long future = branch(first).firstSet();
        rewind(voters);
        voters.forEach(voter -> voter.skewClock(Duration.ZERO));

        network.startAll();

        network.await(SOON, () -> branch(first).firstSet() > future, "the second rewind block");
    }

    @Test
    void aRewoundFullNodeDoesNotFollowOneVoterThatWasNotRewound() {
        confirmAndProve(dropped);
        VirtualNode full = network.add(network.keys().signer("full"));
        full.exemptFromLiveness();
        rewind(List.of(full, first, voters.get(1), voters.get(2)));
        network.start(full);
        network.run(SOON);
        assertThat(full.height()).isEqualTo(backup.head().height());

        network.startAll();

        awaitNewBranch(List.of(full, first));
    }

    @Test
    void aRewindLapsesIfAnOlderReleaseHasAddedBlocks() {
        network.run(Duration.ofSeconds(6));
        first.crash();
        first.disk()
                .write(List.of(new Write.SaveRewind(Optional.of(PendingRewind.declaredAt(backup.head().height())))));

        network.start(first);
        network.run(Duration.ofMillis(1));

        assertThat(first.disk().load().rewind()).isEmpty();
        assertThat(reports).noneMatch(NodeReport.RewindSkipped.class::isInstance);
    }

    private void observe(VirtualNode node, NodeEffect effect) {
        if (effect instanceof NodeReport report && node != last) {
            reports.add(report);
        } else if (effect instanceof NodeAction.Send(_, ConsensusMessage message)) {
            consensusMessages.add(message);
        }
    }

    private void send(VirtualNode from, VirtualNode to, Message message) {
        network.links().connection(from, to).ifPresent(connection -> network.links().send(from, connection, message));
    }

    private Message confirmAndProve(Transaction payment) {
        first.deliver(new NodeEvent.Submitted(0, payment));
        awaitInBlock(payment);
        return new FinalityProofs(List.of(FinalityWire.toWire(payment, Optional.of(certificate(payment)))));
    }

    private FinalityCertificate certificate(Transaction payment) {
        return first.core().finality().contents().certificate(payment.txid()).orElseThrow();
    }

    private void rewind(List<VirtualNode> nodes) {
        for (VirtualNode node : nodes) {
            node.crash();
            node.loseDisk();
            node.disk().restore(backup);
            node.disk().rewind();
        }
    }

    private void awaitInBlock(Transaction payment) {
        network.await(SOON, () -> first.disk().transactions().contains(payment.txid()), "the payment is in a block");
    }

    private void awaitNewBranch(List<VirtualNode> nodes) {
        network.await(
                SOON,
                () ->
                        nodes.stream()
                                .allMatch(node ->
                                        branch(node).isRewound()
                                                && node.disk().load().rewind().isEmpty()
                                                && node.height() >= network.due() - 1),
                "they are on the new branch");
        assertThat(nodes.stream().map(RewindTest::branch).distinct()).hasSize(1);
    }

    private static Branch branch(VirtualNode node) {
        return node.disk().membership().branch();
    }
}
