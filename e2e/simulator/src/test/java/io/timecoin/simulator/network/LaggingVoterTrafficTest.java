package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.wire.ConsensusMessage;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the other voters send to one that has missed a decision. */
@Tag("slow")
class LaggingVoterTrafficTest {
    private static final int VOTERS = 33;

    @Test
    void aVoterThatMissesAllVotesGetsTheCertificateFromAFewOfTheOthers() {
        VirtualNetwork network = new Simulation(1, List.of()).network(VOTERS, Duration.ofMinutes(1), List.of());
        network.startAll();
        network.await(Duration.ofMinutes(2), () -> network.reached(1), "the first block");
        network.run(Duration.ofSeconds(10));
        long next = network.height() + 1;
        VirtualNode lagging = network.leader(1);
        List<VirtualNode> senders = new ArrayList<>();

        network.conditions()
                .drop((from, to, message) -> {
                    if (to == lagging && message instanceof ConsensusMessage.BlockCommit) {
                        senders.add(from);
                    }
                    return to == lagging && message instanceof ConsensusMessage.BlockVote;
                });
        network.await(Duration.ofMinutes(1), () -> network.reached(next), "the next block on all voters");
        network.run(Duration.ofSeconds(1));

        assertThat(senders).hasSizeBetween(1, VOTERS / 2);
    }
}
