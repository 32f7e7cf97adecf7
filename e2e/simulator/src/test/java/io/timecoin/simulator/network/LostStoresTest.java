package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.status.NodeStatus.Payments;
import io.timecoin.simulator.actor.SimulatedRegistrar;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.scenario.MembershipScenarios;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Which masternodes are reported as approving payments (api.md, Status) after departures and lost stores. */
class LostStoresTest {
    /** Approving resumes only after blocks include the payments that the lost approvals helped to certify. */
    private static final Duration APPROVING = VirtualNetwork.BLOCK_INTERVAL.multipliedBy(30);

    private final Simulation simulation = new Simulation(1, List.of());
    private final VirtualNetwork network = simulation.network(4, AdmissionRule.FREE, SimulatedRegistrar.allocations());

    @Test
    void aNetworkThatGrewAndShrankStandsTheLossOfOneStoreAfterTheOther() {
        Spender spender = new Spender(network, simulation.random(), false);
        SimulatedRegistrar registrar = new SimulatedRegistrar(network, simulation.random(), spender);
        network.startAll();
        network.run(Duration.ofSeconds(4));
        List<VirtualNode> guests = new ArrayList<>();
        for (int number = 4; number < 7; number++) {
            guests.add(MembershipScenarios.join(simulation, network, registrar, "masternode " + number));
        }
        guests.forEach(guest -> MembershipScenarios.leave(network, registrar, guest));

        for (VirtualNode node : network.nodes().subList(0, 2)) {
            node.crash();
            simulation.loseDisk(node);
            network.start(node);
            network.run(Duration.ofSeconds(4));
            assertThat(payments(node).reason())
                    .isEqualTo("lacks the record of what its key has approved, and waits until blocks carry that");
            simulation.within(network, APPROVING, approves(node), node + " approves payments again");
        }

        assertThat(network.nodes()).allMatch(node -> payments(node).approves());
        assertThat(network.node(2).status().consensus().members())
                .hasSize(4)
                .allMatch(member -> member.lastApproval().isPresent());
    }

    @Test
    void aResyncedVoterRemembersItsHandoverUntilTheNextSet() {
        VirtualNetwork old = simulation.network(4, AdmissionRule.FREE, RuleSet.THIRD, SimulatedRegistrar.allocations());
        SimulatedRegistrar registrar =
                new SimulatedRegistrar(old, simulation.random(), new Spender(old, simulation.random(), false));
        VirtualNode node = old.node(0);
        old.startAll();
        old.run(Duration.ofSeconds(4));
        MembershipScenarios.join(simulation, old, registrar, "first guest");
        node.crash();
        simulation.resetBlocks(node);
        old.start(node);
        old.await(APPROVING, approves(node), "it approves payments again");
        assertThat(node.disk().load().finality().adoptedBeforeRepair()).isEqualTo(1);

        MembershipScenarios.join(simulation, old, registrar, "second guest");

        assertThat(node.disk().load().finality().adoptedBeforeRepair()).isZero();
    }

    /**
     * A leader includes a certificate only after a second, in which a chain that catches up decides dozens of blocks.
     */
    @Test
    @Tag("slow")
    void underRuleSet3TheAbstentionOutlastsTheFirstSecondsOfACatchUp() {
        VirtualNetwork network = under(RuleSet.THIRD);
        network.startAll();
        network.run(Duration.ofSeconds(6));
        network.crashAll();
        VirtualNode node = network.node(0);
        simulation.loseDisk(node);
        network.run(Duration.ofHours(1));
        network.startAll();

        Duration abstained = simulation.within(network, APPROVING, approves(node), "it approves payments again");

        assertThat(abstained).isGreaterThan(Duration.ofSeconds(3));
        assertThat(node.height()).isLessThan(network.due());
    }

    @ParameterizedTest
    @CsvSource({"THIRD, 18", "FOURTH, 2"})
    void aRestartDoesNotEndTheAbstentionOfAMasternodeThatLostItsStore(RuleSet rules, int blocks) {
        VirtualNetwork network = under(rules);
        network.startAll();
        network.run(Duration.ofSeconds(6));
        VirtualNode node = network.node(0);
        long lostAt = node.height();
        node.crash();
        simulation.loseDisk(node);
        network.start(node);
        simulation.within(network, APPROVING, () -> node.disk().record().isPresent(), node + " signs again");

        node.crash();
        network.start(node);
        simulation.within(network, APPROVING, approves(node), node + " approves payments again");

        assertThat(node.height()).isGreaterThan(lostAt + blocks);
    }

    @ParameterizedTest(name = "rule set {0}, killed as soon as it has the blocks: {2}")
    @CsvSource({"THIRD, 18, false", "THIRD, 18, true", "FOURTH, 2, false", "FOURTH, 2, true"})
    void aMasternodeThatIsPutBackFromADiskSnapshotAbstains(RuleSet rules, int blocks, boolean killed) {
        VirtualNetwork network = under(rules);
        network.startAll();
        network.run(Duration.ofSeconds(6));
        VirtualNode node = network.node(0);
        VirtualDisk snapshot = node.disk().snapshot();
        network.run(Duration.ofSeconds(10));
        node.crash();
        long lostAt = node.height();
        if (killed) {
            snapshot.restore(node.disk());
        }
        simulation.loseDisk(node);
        node.disk().putBack(snapshot);

        network.start(node);

        simulation.within(network, APPROVING, approves(node), node + " approves payments again");
        assertThat(node.height()).isGreaterThan(lostAt + blocks);
    }

    @ParameterizedTest
    @EnumSource
    void aCrashNeverMakesAMasternodeAbstain(CrashPoint moment) {
        network.startAll();
        VirtualNode node = network.node(0);
        for (int writes = 0; writes < 5; writes++) {
            node.crashAt(writes, moment);
            simulation.within(network, APPROVING, () -> !node.isUp(), node + " crashes");
            network.run(Duration.ofSeconds(6));

            network.start(node);

            simulation.within(network, Duration.ofSeconds(4), approves(node), node + " approves payments at once");
        }
    }

    /**
     * Whether the node approves. Only its own steps change that, so its status is not built again after those of its
     * peers.
     */
    private static BooleanSupplier approves(VirtualNode node) {
        return new BooleanSupplier() {
            private Duration work = node.cpu().used();
            private boolean approves = payments(node).approves();

            @Override
            public boolean getAsBoolean() {
                if (!work.equals(node.cpu().used())) {
                    work = node.cpu().used();
                    approves = payments(node).approves();
                }
                return approves;
            }
        };
    }

    private VirtualNetwork under(RuleSet rules) {
        VirtualNetwork created = simulation.network(4, AdmissionRule.CLOSED, rules, List.of());
        created.nodes().forEach(node -> node.config().postponeActivation());
        return created;
    }

    private static Payments payments(VirtualNode node) {
        return node.status().payments();
    }
}
