package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.wire.ExtensionMessage.ChainStatus;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.forgery.Withholder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A faulty voter of four alone has the next block, and the three honest ones must decide it again (consensus.md,
 * Withheld blocks).
 */
class WithheldHeadTest {
    private static final Duration SOON = Duration.ofSeconds(40);

    private final Simulation simulation = new Simulation(1, List.of());
    private final VirtualNetwork network = simulation.network(4);
    private final VirtualNode faulty = network.node(0);
    private final VirtualNode away = network.node(3);
    private final Withholder withholder = Withholder.corrupt(faulty);

    @ParameterizedTest(name = "{0} blocks behind")
    @ValueSource(ints = {0, 3})
    void aVoterThatRestartsVotes(int behind) {
        network.startAll();
        network.await(SOON, () -> network.reached(3), "three blocks");
        away.crash();
        network.await(SOON, () -> network.reached(3 + behind), "further blocks");
        long kept = keepNextBlock();

        network.start(away);

        network.await(SOON, () -> away.height() > kept, "the chain continues");
    }

    @Test
    void aVoterThatHasNeverSignedVotes() {
        network.nodes().subList(0, 3).forEach(network::start);
        long kept = keepNextBlock();

        network.start(away);

        network.await(SOON, () -> away.height() > kept, "the chain continues");
    }

    @Test
    void aVoterWithoutARecordWaitsForAQuorumAtItsHeadAndIsNotReady() {
        network.nodes().subList(0, 3).forEach(network::start);
        keepNextBlock();
        network.conditions()
                .drop((from, to, message) -> from == network.node(1) && to == away && message instanceof ChainStatus);

        away.runByHand();
        network.start(away);
        network.run(SOON);

        assertThat(away.disk().record()).isEmpty();
        assertThat(away.status().readiness().ready()).isFalse();
        assertThat(away.status().readiness().reason()).endsWith("waits for the heights of the other voters");
    }

    private long keepNextBlock() {
        long kept = network.height() + 1;
        withholder.keep(
                kept,
                Withholder.Excuse.PRUNED,
                connection -> network.links().connection(faulty, away).equals(Optional.of(connection)));
        network.await(SOON, () -> faulty.height() == kept, "the faulty voter has the block");
        assertThat(network.node(1).height()).isLessThan(kept);
        return kept;
    }
}
