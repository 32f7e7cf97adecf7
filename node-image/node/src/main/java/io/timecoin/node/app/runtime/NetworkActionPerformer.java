package io.timecoin.node.app.runtime;

import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.net.PeerNetwork;
import java.util.ArrayList;
import java.util.List;

/** Performs the core's socket effects on the peer network, without blocking. */
record NetworkActionPerformer(PeerNetwork network) {
    /** Performs the socket effects among the acts, in order. */
    void perform(List<NodeAction> acts) {
        List<NodeAction.NetworkAction> own = new ArrayList<>();
        for (NodeAction act : acts) {
            if (act instanceof NodeAction.NetworkAction onSockets) {
                own.add(onSockets);
            }
        }
        if (!own.isEmpty()) {
            network.batch(() -> own.forEach(this::perform));
        }
    }

    private void perform(NodeAction.NetworkAction act) {
        switch (act) {
            case NodeAction.Send(var to, var message) -> network.sendAll(to, message);
            case NodeAction.Dial(var address) -> network.dial(address);
            case NodeAction.Encrypt(var connection, var last) -> network.encrypt(connection, last);
            case NodeAction.HandshakeDone(var connection, int lineBytes, var encoding) ->
                    network.handshakeDone(connection, lineBytes, encoding);
            case NodeAction.Close(var connection, _, _) -> network.close(connection);
        }
    }
}
