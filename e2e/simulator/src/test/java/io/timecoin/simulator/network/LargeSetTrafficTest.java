package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.status.TierActivity;
import io.timecoin.node.wire.FinalityMessage;
import io.timecoin.node.wire.MasternodeMessage;
import io.timecoin.node.wire.MemberNotice;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.PassOn;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The messages that a large set exchanges between blocks. Each one wakes a node. */
@Tag("slow")
class LargeSetTrafficTest {
    private static final int VOTERS = 30;
    private static final int LINKS = VOTERS * (VOTERS - 1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private record Sent(VirtualNode from, Instant at, Message message) {}

    private final VirtualNetwork network =
            new Simulation(1, List.of()).network(VOTERS, Duration.ofMinutes(10), List.of());
    private final List<Sent> sent = new ArrayList<>();

    @BeforeEach
    void startOneAfterAnother() {
        for (VirtualNode node : network.nodes()) {
            network.start(node);
            network.run(Duration.ofMillis(700));
        }
        network.run(MINUTE);
        network.conditions()
                .drop((from, _, message) -> {
                    sent.add(new Sent(from, network.now(), message));
                    return false;
                });
    }

    @Test
    void aWitnessSendsItsAttestationsTwiceAMinute() {
        network.run(MINUTE);

        assertThat(sent(MasternodeMessage.HeartbeatAttestation.class).count())
                .isGreaterThan(2 * LINKS);
        for (VirtualNode witness : network.nodes()) {
            assertThat(
                            sent(MasternodeMessage.HeartbeatAttestation.class)
                                    .filter(one -> one.from() == witness)
                                    .map(Sent::at)
                                    .distinct()
                                    .count())
                    .isLessThanOrEqualTo(2);
        }
    }

    @Test
    void allStayActiveWhileTwoWitnessesAreSilent() {
        List<VirtualNode> silent = network.nodes().subList(1, 3);
        network.conditions()
                .drop((from, _, message) ->
                        silent.contains(from)
                                && message instanceof MasternodeMessage.HeartbeatAttestation);

        network.run(MINUTE.multipliedBy(4));

        TierActivity tier = network.node(0).status().consensus().tiers().getFirst();
        assertThat(tier.active()).isEqualTo(VOTERS);
        assertThat(tier.uptime()).isEqualTo(1);
    }

    @Test
    void aVoterThatReturnsIsActiveWithoutWaitingForABatch() {
        network.node(1).crash();
        network.run(MINUTE.multipliedBy(4));
        assertThat(network.node(0).status().consensus().activeMasternodes()).isEqualTo(VOTERS - 1);

        network.start(network.node(1));
        network.await(
                MINUTE,
                () -> network.node(1).status().peers().size() == VOTERS - 1,
                "all connections");
        network.run(Duration.ofSeconds(3));

        assertThat(network.node(0).status().consensus().activeMasternodes()).isEqualTo(VOTERS);
    }

    @Test
    void aWaveOfRestartsCostsEachLinkAFewMessages() {
        List<VirtualNode> wave = network.nodes().subList(0, 9);
        for (VirtualNode node : wave) {
            node.crash();
            network.run(Duration.ofSeconds(3));
        }
        for (VirtualNode node : wave) {
            network.start(node);
            network.run(Duration.ofSeconds(3));
        }

        assertThat(sent(FinalityMessage.TransactionApprovals.class).count())
                .as("probes")
                .isBetween(1L, 3L * LINKS);
        assertThat(sent(MemberNotice.class).count()).as("notices").isBetween(1L, 5L * LINKS);
        assertThat(sent(PassOn.class).count()).as("relay subscriptions").isBetween(1L, 5L * LINKS);
    }

    @Test
    void relayedMessagesDoNotCircleAmongSlowVoters() {
        List<VirtualNode> reachable = network.nodes().subList(0, 10);
        VirtualNode author = reachable.getFirst();
        network.conditions()
                .drop((from, to, message) -> {
                    sent.add(new Sent(from, network.now(), message));
                    return (from == author && !reachable.contains(to))
                            || (to == author && !reachable.contains(from));
                });
        network.conditions().latency(Duration.ofMillis(900), Duration.ofSeconds(1));
        author.crash();
        network.start(author);
        network.run(MINUTE.multipliedBy(2));
        assertThat(probesOf(author))
                .as("relayed probes")
                .anyMatch(one -> !reachable.contains(one.from()));

        author.crash();
        network.run(Duration.ofSeconds(20));
        sent.clear();
        network.run(Duration.ofSeconds(20));

        assertThat(probesOf(author).count()).isZero();
    }

    private Stream<Sent> probesOf(VirtualNode author) {
        return sent.stream()
                .filter(one ->
                        one.message() instanceof FinalityMessage.TransactionApprovals approvals
                                && approvals.voter().equals(author.signer().publicKey()));
    }

    private Stream<Sent> sent(Class<? extends Message> kind) {
        return sent.stream().filter(one -> kind.isInstance(one.message()));
    }
}
