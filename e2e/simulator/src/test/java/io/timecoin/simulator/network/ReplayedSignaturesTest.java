package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.certificate.commit.SignedBytes;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.consensus.ConsensusWire;
import io.timecoin.node.core.finality.FinalityWire;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.Heartbeat;
import io.timecoin.node.wire.ExtensionMessage.ChainStatus;
import io.timecoin.node.wire.MemberNotice;
import io.timecoin.node.wire.Message;
import io.timecoin.simulator.actor.OpenChain;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A signature proves what was said, not when: an old one shows neither that a voter is there nor how far the chain is.
 */
@Tag("slow")
class ReplayedSignaturesTest {
    private static final Duration REPLAY_INTERVAL = Duration.ofSeconds(5);

    private final Simulation simulation = new Simulation(1, List.of());

    @Test
    void theReplayedNoticeOfAVoterThatIsDownLetsNoOtherLeave() {
        OpenChain chain = OpenChain.running(simulation, 6);
        VirtualNetwork network = chain.network();
        List<VirtualNode> voters = network.nodes();
        Runnable replay = replayLastNotice(chain, voters.getFirst());
        voters.getLast().crash();

        for (int i = 0; i < 12; i++) {
            replay.run();
            if (i == 3) {
                chain.registrar().leave(voters.get(1));
            }
        }

        assertThat(chain.membership().asksToLeave(voters.get(1).publicKey())).isTrue();
        assertThat(chain.seats()).isEqualTo(6);
        chain.requireLiveness("with four of six voters");
    }

    @Test
    void aRepeatedNoticeCountsForReadinessUntilTheHeartbeatExpires() {
        OpenChain chain = OpenChain.running(simulation, 4);
        VirtualNetwork network = chain.network();
        VirtualNode observer = network.node(2);
        Runnable replay = replayLastNotice(chain, network.node(0));
        network.node(1).crash();
        Instant expiry = network.now().plus(Heartbeat.WINDOW);

        while (network.now().isBefore(expiry.minusSeconds(30))) {
            replay.run();
            assertThat(observer.status().readiness().ready()).isTrue();
        }
        while (network.now().isBefore(expiry.plusSeconds(30))) {
            replay.run();
        }

        assertThat(observer.status().readiness().reason()).contains("and needs 2");
    }

    @Test
    void anApprovalThatAnotherPeerReplaysDoesNotShowThatItsVoterIsActive() {
        OpenChain chain = OpenChain.running(simulation, 4);
        VirtualNetwork network = chain.network();
        VirtualNode full = chain.add("full node");
        full.corrupt((message, _) -> List.of(message));
        network.start(full);
        chain.runBlocks(2);
        VirtualNode author = network.node(0);
        VirtualNode observer = network.node(1);
        Message approval =
                FinalityWire.toWire(
                        ApprovalBatch.sign(network.chainId(), 0, List.of(network.chainId()), author.signer()));
        Supplier<Stream<Instant>> approvals =
                () ->
                        observer.status().consensus().members().stream()
                                .flatMap(member -> member.lastApproval().stream());

        network.send(full, observer, approval);
        network.run(REPLAY_INTERVAL);
        assertThat(approvals.get()).isEmpty();

        network.send(network.node(2), observer, approval);
        network.run(REPLAY_INTERVAL);
        assertThat(approvals.get()).as("from another voter").isEmpty();

        network.send(author, observer, approval);
        network.run(REPLAY_INTERVAL);
        assertThat(approvals.get()).as("from its author").hasSize(1);
    }

    @Test
    void aRelayedApprovalShowsThatItsVoterIsActiveOnlyWhileThatIsPresent() {
        VirtualNetwork network = simulation.network(4, Duration.ofSeconds(2), List.of());
        VirtualNode author = network.node(0);
        VirtualNode observer = network.node(1);
        network.conditions().disconnectPairwise(Set.of(author, observer));
        network.startAll();
        network.run(Duration.ofSeconds(20));
        Message approval =
                FinalityWire.toWire(
                        ApprovalBatch.sign(network.chainId(), 0, List.of(network.chainId()), author.signer()));
        Supplier<List<Instant>> relay =
                () -> {
                    network.send(network.node(2), observer, approval);
                    network.run(REPLAY_INTERVAL);
                    return observer.status().consensus().members().stream()
                            .flatMap(member -> member.lastApproval().stream())
                            .toList();
                };
        List<Instant> whilePresent = relay.get();
        assertThat(whilePresent).hasSize(1);

        author.crash();
        network.run(Duration.ofSeconds(20));

        assertThat(relay.get()).isEqualTo(whilePresent);
    }

    /** Stops a voter, and returns an action that sends its last notice from a full node and lets some time pass. */
    private static Runnable replayLastNotice(OpenChain chain, VirtualNode author) {
        VirtualNetwork network = chain.network();
        VirtualNode full = chain.add("full node");
        List<Message> notices = new ArrayList<>();
        full.corrupt(
                (message, _) -> List.of(message),
                message -> {
                    if (message instanceof MemberNotice notice && notice.author().equals(author.publicKey())) {
                        notices.add(notice);
                    }
                });
        network.start(full);
        chain.runBlocks(6);
        author.crash();
        network.run(Duration.ofSeconds(1));
        return () -> {
            network.up().forEach(node -> network.send(full, node, notices.getLast()));
            network.run(REPLAY_INTERVAL);
        };
    }

    @Test
    void aHeightThatOnlyFormerVotersHaveSignedEndsWithTheirSet() {
        OpenChain chain = OpenChain.running(simulation, 4);
        VirtualNetwork network = chain.network();
        List<VirtualNode> former = network.nodes().subList(0, 2);
        for (VirtualNode leaving : former) {
            chain.seat(chain.standby("after " + leaving));
            chain.registrar().leave(leaving);
            chain.await(() -> !chain.isVoter(leaving), leaving + " has left");
        }
        ChainStatus forged = statusSignedBy(network, former);
        VirtualNode liar = former.getFirst();
        liar.corrupt((message, _) -> List.of(message instanceof ChainStatus ? forged : message));
        VirtualNode shop = chain.add("shop");
        shop.exemptFromLiveness();
        network.partition(Set.of(shop, liar));
        network.start(shop);
        network.await(
                Duration.ofSeconds(5), () -> shop.status().sync().target() == forged.height(), "the lie is believed");

        network.heal();

        network.poll(Duration.ofMinutes(1), () -> shop.status().readiness().ready(), "the new node is ready");
        assertThat(network.links().connection(shop, liar)).isPresent();
    }

    /** Its sender has pruned every other block, so it gets no request that could time out. */
    private static ChainStatus statusSignedBy(VirtualNetwork network, List<VirtualNode> signers) {
        long far = 1_000_000;
        Hash block = network.chainId();
        Bytes precommit = SignedBytes.vote(network.chainId(), far, 0, VoteStep.PRECOMMIT, Optional.of(block), block);
        List<CommitSignature> signatures =
                signers.stream()
                        .map(node -> new CommitSignature(node.publicKey(), node.signer().sign(precommit)))
                        .toList();
        return new ChainStatus(
                far,
                block,
                Optional.of(ConsensusWire.toWire(new CommitCertificate(far, 0, block, block, signatures))),
                Optional.of(far));
    }
}
