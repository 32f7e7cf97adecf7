package io.timecoin.node.app;

import io.timecoin.node.core.Act;
import io.timecoin.node.net.PeerNetwork;
import java.util.ArrayList;
import java.util.List;

/** Performs the core's socket effects on the peer network, without blocking. */
record SocketActs(PeerNetwork network) {
    /** Performs the socket effects among the acts, in order. */
    void perform(List<Act> acts) {
        List<Act.OnSockets> own = new ArrayList<>();
        for (Act act : acts) {
            if (act instanceof Act.OnSockets onSockets) {
                own.add(onSockets);
            }
        }
        if (!own.isEmpty()) {
            network.together(() -> own.forEach(this::perform));
        }
    }

    private void perform(Act.OnSockets act) {
        switch (act) {
            case Act.Send(var to, var message) -> network.sendAll(to, message);
            case Act.Dial(var address) -> network.dial(address);
            case Act.Encrypt(var connection, var last) -> network.encrypt(connection, last);
            case Act.HandshakeDone(var connection, int lineBytes, var encoding) ->
                    network.handshakeDone(connection, lineBytes, encoding);
            case Act.Close(var connection, _, _) -> network.close(connection);
        }
    }
}
