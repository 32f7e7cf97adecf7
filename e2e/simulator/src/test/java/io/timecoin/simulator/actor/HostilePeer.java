package io.timecoin.simulator.actor;

import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.wire.Message;
import io.timecoin.simulator.network.NetworkObserver;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Simulates a malicious peer that completes normal handshakes and then sends its victim whatever messages a test
 * chooses.
 */
public final class HostilePeer implements NetworkObserver {
    private final VirtualNetwork network;
    private final VirtualNode process;
    private final VirtualNode victim;
    private final List<Message> answers = new ArrayList<>();

    /** Creates a peer that uses the connections of {@code process}. */
    public HostilePeer(VirtualNetwork network, VirtualNode process, VirtualNode victim) {
        this.network = network;
        this.process = process;
        this.victim = victim;
    }

    /** Sends an arbitrary message to the victim. */
    public void say(Message message) {
        network.links().connection(process, victim).ifPresent(id -> network.links().send(process, id, message));
    }

    /** Returns all messages that the victim has sent to this peer. */
    public List<Message> answers() {
        return List.copyOf(answers);
    }

    @Override
    public void performed(VirtualNode node, NodeEffect effect) {
        if (node == victim && effect instanceof NodeAction.Send(List<ConnectionId> to, Message message)) {
            network.links().connection(victim, process).filter(to::contains).ifPresent(_ -> answers.add(message));
        }
    }
}
