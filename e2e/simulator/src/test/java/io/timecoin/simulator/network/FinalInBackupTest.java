package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.finality.api.Capacity;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A payment that was final in the backup enters a block after a rewind, however long the new branch takes to approve it
 * again.
 */
class FinalInBackupTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofSeconds(20);
    private static final int MEMPOOL = 10;

    private final Simulation simulation = new Simulation(1, List.of());
    private final VirtualNetwork network = simulation.network(4, INTERVAL, Spender.allocations());
    private final VirtualNode first = network.node(0);
    private final List<Transaction> payments = new Spender(network, simulation.random(), false).signAll();
    private final Transaction paid = payments.getFirst();

    @BeforeEach
    void rewindWhileApprovalsAreLost() {
        Capacity real = Capacity.DEFAULT;
        Capacity small = new Capacity(real.minBlockBytes(), real.maxBlockBytes(), MEMPOOL, real.mempoolBytes());
        network.nodes().forEach(node -> node.config().configure(small));
        network.startAll();
        network.await(SOON, () -> network.reached(1), "the first block");
        first.deliver(new NodeEvent.Submitted(0, paid));
        network.await(SOON, () -> first.disk().certified().contains(paid.txid()), "it is final");
        network.crashAll();
        simulation.rewind(network.nodes(), first.disk().snapshot());
        network.conditions().drop(new MessageLoss(MessageLoss.Kind.APPROVALS, Set.copyOf(network.nodes())));
        network.startAll();
        network.await(SOON, () -> network.reached(2), "the rewind block");
        assertThat(first.disk().transactions()).doesNotContain(paid.txid());
    }

    @Test
    void itDoesNotExpire() {
        network.time().sleep(Duration.ofMinutes(11));
        network.run(SOON);

        awaitInBlock();
    }

    @Test
    void aStartLoadsItAlthoughItsLocksAreOld() {
        network.time().sleep(Duration.ofMinutes(11));
        network.run(SOON);
        network.crashAll();
        network.startAll();

        awaitInBlock();
    }

    @Test
    void newPaymentsDoNotEvictIt() {
        payments.subList(1, 2 * MEMPOOL).forEach(payment -> first.deliver(new NodeEvent.Submitted(0, payment)));
        network.run(Duration.ofSeconds(1));

        awaitInBlock();
    }

    private void awaitInBlock() {
        network.conditions().stopDropping();
        network.await(
                INTERVAL.multipliedBy(3), () -> first.disk().transactions().contains(paid.txid()), "it is in a block");
    }
}
