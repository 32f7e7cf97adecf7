package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.Capacity;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.shutdown.ShutdownReason;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Voters decide the next block before its slot if their owner asks, and everything else allows for that. */
class EarlyBlocksTest {
    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final Duration SOON = Duration.ofSeconds(15);

    private final Simulation simulation = new Simulation(1, List.of());
    private VirtualNetwork network = simulation.network(4, INTERVAL, Spender.allocations());
    private VirtualNode first = network.node(0);

    @Test
    void theChainRunsTwoSlotsAheadAndNoFurther() {
        runAhead();

        request(network.nodes(), 4);
        network.run(SOON);

        assertThat(network.height()).isEqualTo(3);
        assertThat(refusal(first, 4)).hasValueSatisfying(why -> assertThat(why).contains("more than 2 intervals away"));
        assertThat(first.block(3).orElseThrow().block().header().timestamp())
                .isEqualTo(network.genesis().slotTime(3).getEpochSecond());
        assertThat(first.status().readiness().reason())
                .endsWith("came early, and the next is due at " + network.genesis().slotTime(4));
    }

    @Test
    void theNextBlockComesAtItsSlotAndNoneIsMissed() {
        runAhead();

        network.time().sleep(Duration.between(network.now(), network.genesis().slotTime(4)).minus(SOON));
        network.run(SOON.minusSeconds(1));
        assertThat(network.height()).isEqualTo(3);

        network.awaitHeight(SOON, 4, "the block on schedule");
        assertThat(network.missedSlots()).isZero();
    }

    @Test
    void oneVoterCannotHurryTheOthersButTwoOfFourCan() {
        start();

        request(List.of(first), 2);
        network.run(SOON);
        assertThat(network.height()).isEqualTo(1);

        request(List.of(network.node(1)), 2);
        network.awaitHeight(SOON, 2, "the others follow");
        network.run(SOON);
        assertThat(network.height()).isEqualTo(2);
    }

    @Test
    void aRequestCountsOnlyForTheNextHeightOfAVoter() {
        VirtualNode shop = network.add("shop");
        start();

        request(network.nodes(), 1);
        request(network.nodes(), 3);
        network.run(SOON);

        assertThat(network.height()).isEqualTo(1);
        assertThat(refusal(first, 3)).contains("the next block of this node is 2");
        assertThat(refusal(first, Long.MAX_VALUE)).contains("the next block of this node is 2");
        assertThat(refusal(shop, 2)).contains("this node is not a voter");
    }

    @Test
    void anIntervalUnderAMinuteHasNoEarlyBlocks() {
        VirtualNetwork fast = simulation.network(4, Duration.ofSeconds(59), List.of());
        fast.startAll();
        fast.awaitHeight(SOON, 1, "the first block");

        request(fast.nodes(), 2);
        fast.run(SOON);

        assertThat(fast.height()).isEqualTo(1);
        assertThat(refusal(fast.node(0), 2)).contains("the block interval is 59 s, and early blocks need 60 s or more");
    }

    @Test
    void aBacklogOfMoreThanOneBlockKeepsTheSchedule() {
        Capacity real = Capacity.DEFAULT;
        Capacity small = new Capacity(2_000, 2_000, real.mempoolTransactions(), real.mempoolBytes());
        network.nodes().forEach(node -> node.config().configure(small));
        start();
        assertThat(first.status().earlyBlocks().backlogged()).isFalse();
        payments().subList(0, 12).forEach(first::submit);
        network.run(SOON);

        request(network.nodes(), 2);
        network.run(SOON);

        assertThat(network.height()).isEqualTo(1);
        assertThat(first.status().earlyBlocks().backlogged()).isTrue();
        assertThat(refusal(first, 2)).contains("the final payments do not fit into one block");
    }

    @Test
    void aVoterThatMissedAnEarlyBlockFetchesItBeforeItsSlot() {
        start();
        VirtualNode deaf = network.leader(1);
        network.conditions().drop((_, to, _) -> to == deaf);

        request(network.nodes().stream().filter(node -> node != deaf).toList(), 2);
        network.run(Duration.ofSeconds(8));
        assertThat(network.height()).isEqualTo(2);
        assertThat(deaf.height()).isEqualTo(1);

        network.conditions().stopDropping();

        network.awaitHeight(Duration.ofSeconds(90), 2, "it has the block");
    }

    @Test
    void aVoterThatTheQuorumNeedsStillAsksBeforeItStopsInTheGap() {
        runAhead();
        network.time().sleep(INTERVAL.plusMinutes(5));
        network.run(Duration.ofMinutes(2));
        List<ShutdownReason> reasons = new ArrayList<>();

        first.requestShutdown(reasons::add);
        network.run(SOON);

        assertThat(reasons).containsExactly(ShutdownReason.SPARED);
    }

    @Test
    void aPendingPaymentOutlastsARestartInTheGap() {
        runAhead();
        network.nodes().subList(1, 4).forEach(VirtualNode::crash);
        Transaction payment = payments().getFirst();
        first.submit(payment);
        network.run(Duration.ofSeconds(2));

        network.restart(first);
        network.startAll();

        network.await(SOON, () -> first.disk().certified().contains(payment.txid()), "it becomes final");
    }

    @Test
    void aPaymentInTheGapIsFinalAndEntersTheBlockOnSchedule() {
        runAhead();
        Transaction payment = payments().getFirst();
        Hash txid = payment.txid();

        first.submit(payment);
        network.await(Duration.ofSeconds(1), () -> first.disk().certified().contains(txid), "it is final");

        network.time().sleep(Duration.between(network.now(), network.genesis().slotTime(4)).minus(SOON));
        network.await(SOON.multipliedBy(2), () -> network.allHaveInBlocks(Set.of(txid)), "it is in block 4");
    }

    /** A leader leaves out the newest payments, so such blocks may lack the last ones that the lost store approved. */
    @Test
    void underRuleSet3EarlyBlocksJustAfterTheLossOfADiskDoNotShortenTheAbstention() {
        network = simulation.network(4, network.blockInterval(), AdmissionRule.CLOSED, RuleSet.THIRD, List.of());
        network.nodes().forEach(node -> node.config().postponeActivation());
        first = network.node(0);
        start();
        VirtualNode node = network.nextLeader() == first ? network.node(1) : first;
        node.crash();
        simulation.loseDisk(node);
        network.start(node);
        network.await(SOON, () -> abstainsThrough(node) > 0, "it abstains");
        long before = abstainsThrough(node);
        // Its duplicate connections close meanwhile, and could lose the proposal.
        network.run(Duration.ofSeconds(1));

        request(network.nodes(), 2);
        network.awaitHeight(Duration.ofSeconds(2), 2, "an early block");
        network.run(Duration.ofSeconds(1));

        assertThat(abstainsThrough(node)).isEqualTo(before + 1);
    }

    private static long abstainsThrough(VirtualNode node) {
        return node.disk().load().finality().abstainsThrough();
    }

    private void start() {
        network.startAll();
        network.awaitHeight(SOON, 1, "the first block");
        network.run(Duration.ofSeconds(3));
    }

    private void runAhead() {
        start();
        for (long height = 2; height <= 3; height++) {
            request(network.nodes(), height);
            network.awaitHeight(SOON, height, "an early block");
            network.run(Duration.ofSeconds(1));
        }
    }

    private List<Transaction> payments() {
        return new Spender(network, simulation.random(), false).signAll();
    }

    private static void request(List<VirtualNode> nodes, long height) {
        nodes.forEach(node -> node.deliver(new NodeEvent.SlotRequested(height)));
    }

    private static Optional<String> refusal(VirtualNode node, long height) {
        return node.core().refusalOfSlot(height, node.clock());
    }
}
