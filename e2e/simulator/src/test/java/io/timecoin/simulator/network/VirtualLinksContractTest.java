package io.timecoin.simulator.network;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.TransportContract;
import io.timecoin.simulator.network.BareLinks.Recorder;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulated transport keeps the contract, whatever the seed decides. */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
class VirtualLinksContractTest extends TransportContract {
    private final BareLinks network;

    VirtualLinksContractTest(long seed) {
        network = new BareLinks(seed);
    }

    @Override
    protected Host start() {
        return new SimulatedHost(network, network.add());
    }

    @Override
    protected FrozenHost startFrozen() {
        Recorder host = network.add();
        return new FrozenHost() {
            @Override
            public PeerAddress address() {
                return host.address();
            }

            @Override
            public void cutOff(int connections) {
                network.conditions.partition(List.of(Set.of(host)));
                network.links.beginOutage();
            }
        };
    }

    private record SimulatedHost(BareLinks network, Recorder host) implements Host {
        @Override
        public PeerAddress address() {
            return host.address();
        }

        @Override
        public void perform(NodeAction.NetworkAction action) {
            switch (action) {
                case NodeAction.Dial(PeerAddress to) -> network.dial(host, to);
                case NodeAction.Send(var to, var message) -> to.forEach(id -> network.links.send(host, id, message));
                case NodeAction.HandshakeDone(var id, _, var encoding, _) -> network.links.handshakeDone(id, encoding);
                case NodeAction.Close(var id, _, _) -> network.links.close(id);
                case NodeAction.ChargeWasted _ -> {}
                case NodeAction.Encrypt _ -> throw new AssertionError("encryption is not simulated");
            }
        }

        @Override
        public PeerEvent next() {
            network.time.run(Duration.ofSeconds(10));
            return host.events.remove();
        }

        @Override
        public void shutDown() {
            network.links.shutDown(host);
            host.isUp = false;
        }
    }
}
