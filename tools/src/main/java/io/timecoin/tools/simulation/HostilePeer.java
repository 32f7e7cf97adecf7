package io.timecoin.tools.simulation;

import io.timecoin.node.core.Act;
import io.timecoin.node.core.NodeEffect;
import io.timecoin.node.peers.ConnectionId;
import io.timecoin.node.wire.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * Simulates a malicious peer that completes normal handshakes and then sends its victim whatever messages a test
 * chooses.
 */
final class HostilePeer implements NetworkObserver {
    private final VirtualNetwork network;
    private final VirtualNode process;
    private final VirtualNode victim;
    private final List<Message> answers = new ArrayList<>();

    /** Creates a peer that uses the connections of {@code process}. */
    HostilePeer(VirtualNetwork network, VirtualNode process, VirtualNode victim) {
        this.network = network;
        this.process = process;
        this.victim = victim;
    }

    /** Sends an arbitrary message to the victim. */
    void say(Message message) {
        network.links()
                .connection(process, victim)
                .ifPresent(id -> network.links().send(process, id, message));
    }

    /** Returns all messages that the victim has sent to this peer. */
    List<Message> answers() {
        return List.copyOf(answers);
    }

    @Override
    public void performed(VirtualNode node, NodeEffect effect) {
        if (node == victim && effect instanceof Act.Send(List<ConnectionId> to, Message message)) {
            network.links()
                    .connection(victim, process)
                    .filter(to::contains)
                    .ifPresent(_ -> answers.add(message));
        }
    }
}
