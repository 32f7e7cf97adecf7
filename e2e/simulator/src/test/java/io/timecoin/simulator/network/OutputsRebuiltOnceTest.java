package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.masternode.AdmissionRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node whose UTXO set does not match the other nodes' blocks (consensus.md, Faults). */
class OutputsRebuiltOnceTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    /** The effects with which the nodes respond. */
    private final List<NodeEffect> remedies = new ArrayList<>();

    private final VirtualNetwork network =
            new VirtualNetwork(4, 1, (_, effect) -> note(effect), AdmissionRule.CLOSED, List.of());

    private void note(NodeEffect effect) {
        if (effect instanceof Write.Rebuild || effect instanceof NodeReport.Halted) {
            remedies.add(effect);
        }
    }

    @Test
    void outputsAreMadeAnewOnceForABlockAndIfThatDoesNotHelpTheNodeHalts() {
        network.startAll();
        network.run(SOON);
        VirtualNode damaged = network.node(3);
        damaged.crash();
        damaged.disk().damageOutputs();
        long next = damaged.height() + 1;

        network.start(damaged);
        assertThat(network.runUntil(() -> !remedies.isEmpty(), SOON)).isTrue();
        assertThat(remedies).containsExactly(new Write.Rebuild(next));
        assertThat(damaged.status().synced()).isFalse();

        damaged.crash();
        network.start(damaged);
        assertThat(network.runUntil(() -> remedies.size() > 1, SOON)).isTrue();
        assertThat(remedies.getLast()).isInstanceOf(NodeReport.Halted.class);
        assertThat(damaged.height()).isEqualTo(next - 1);
    }

    @Test
    void rulesOfALaterReleaseHaltANodeAndLeaveItsOutputsAlone() {
        List<VirtualNode> ahead = network.nodes().subList(1, 4);
        ChainGenerator.writeWithRules(network, ahead, RuleSet.NEWEST.number() + 1);
        ahead.forEach(node -> node.config().runVersion("3.0.0"));

        network.startAll();
        network.run(SOON);

        assertThat(remedies)
                .hasSize(4)
                .hasOnlyElementsOfType(NodeReport.Halted.class)
                .contains(
                        new NodeReport.Halted(
                                "the chain uses rule set %d, but this release supports only up to %d: upgrade the node; its peers run 3.0.0"
                                        .formatted(RuleSet.NEWEST.number() + 1, RuleSet.NEWEST.number())));
        assertThat(network.node(0).height()).isZero();
    }
}
