package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.wire.BlockMessage.BlockResponse;
import io.timecoin.node.wire.ExtensionMessage.CertifiedBlocks;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A voter sees its own signature in the certificate of the next block, but does not get that block (consensus.md,
 * Withheld blocks).
 */
class ShownOwnSignatureTest {
    private static final Duration INTERVAL = Duration.ofMinutes(2);
    private static final Duration SEVERAL_TIMEOUTS = Duration.ofSeconds(30);

    private final Simulation simulation = new Simulation(1, List.of());
    private final VirtualNetwork network = simulation.network(4, INTERVAL, List.of());
    private final VirtualNode voter = network.node(0);
    private VirtualDisk before;

    /** The fourth voter is away, so the certificate needs this one's signature. */
    @BeforeEach
    void signTheNextBlock() {
        network.startAll();
        network.await(INTERVAL.multipliedBy(2), () -> network.reached(1), "a block");
        network.run(Duration.ofSeconds(5));
        before = voter.disk().snapshot();
        network.node(3).crash();
        long next = voter.height() + 1;
        network.await(INTERVAL.multipliedBy(2), () -> voter.height() == next, "the next block");
        network.start(network.node(3));
        network.await(SEVERAL_TIMEOUTS, () -> network.reached(next), "all have it");
    }

    @Test
    void aVoterWhoseDiskWasPutBackSignsNothing() {
        voter.crash();
        simulation.loseDisk(voter);
        voter.exemptFromLiveness();
        voter.disk().putBack(before);
        network.conditions()
                .drop((_, to, message) ->
                        to == voter && (message instanceof CertifiedBlocks || message instanceof BlockResponse));

        network.start(voter);
        network.run(SEVERAL_TIMEOUTS);

        assertThat(voter.height()).isEqualTo(before.head().height());
        assertThat(voter.disk().record()).isEqualTo(before.record());
    }
}
