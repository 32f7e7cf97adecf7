package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.consensus.ConsensusWire;
import io.timecoin.node.wire.ExtensionMessage.CertifiedBlockData;
import io.timecoin.node.wire.ExtensionMessage.CertifiedBlocks;
import io.timecoin.node.wire.Message;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node verifies the certificates of old blocks against the voters of their own height, also below a rewind. */
class BackfilledCertificatesTest {
    private static final Duration SOON = Duration.ofMinutes(1);

    private final Simulation simulation = new Simulation(1, List.of());
    private final VirtualNetwork network = simulation.network(4);
    private final List<VirtualNode> voters = network.nodes();

    @ParameterizedTest(name = "in round {0}")
    @ValueSource(ints = {7, RecoveryId.ROUND})
    void aForgedCertificateIsRefusedAndTheTrueOneIsStored(int round) {
        network.startAll();
        network.await(SOON, () -> network.reached(3), "three blocks");
        network.crashAll();
        simulation.rewind(voters, voters.getFirst().disk().snapshot());
        network.startAll();
        network.await(SOON, () -> network.reached(8), "the new branch");
        network.crashAll();
        network.nodes().forEach(VirtualNode::exemptFromLiveness);
        VirtualNode liar = voters.getLast();
        liar.corrupt((message, _) -> List.of(forge(message, round)));
        VirtualNode late = network.add(network.keys().signer("late"));
        late.exemptFromLiveness();
        late.disk().importSnapshot(liar.disk());

        network.start(liar);
        network.start(late);
        network.run(SOON);
        assertThat(late.disk().load().blocks().block(1)).isEmpty();

        network.startAll();
        network.await(SOON, () -> late.disk().lowest() == 1, "it backfills from the others");
    }

    private Message forge(Message message, int round) {
        return message instanceof CertifiedBlocks(List<CertifiedBlockData> blocks)
                ? new CertifiedBlocks(
                        blocks.stream().map(data -> data.block().height() == 1 ? firstBlockIn(round) : data).toList())
                : message;
    }

    private CertifiedBlockData firstBlockIn(int round) {
        CertifiedBlock first = voters.getFirst().disk().load().blocks().block(1).orElseThrow();
        CommitCertificate real = first.certificate();
        return new CertifiedBlockData(
                first.block(),
                ConsensusWire.toWire(
                        new CommitCertificate(real.height(), round, real.block(), real.utxo(), real.signatures())));
    }
}
