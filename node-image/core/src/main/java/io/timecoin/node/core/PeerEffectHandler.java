package io.timecoin.node.core;

import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.event.NodeTimer;
import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.PeerEffect;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.peers.api.PeerReport;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.Capability;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.Message;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Translates the peer table's effects into socket and timer effects, and passes the rest to callbacks.
 *
 * @param ready called when a peer can be sent messages
 * @param gone called when a peer's connection must no longer be used
 * @param received called with each message from a ready peer
 */
record PeerEffectHandler(
        Step<NodeEffect> step,
        BiConsumer<ConnectionId, PeerInfo> ready,
        BiConsumer<ConnectionId, PeerInfo> gone,
        BiConsumer<ConnectionId, Message> received) {
    void perform(List<PeerEffect> effects) {
        for (PeerEffect effect : effects) {
            perform(effect);
        }
    }

    /** Sets the peer's message size limit, and selects the best encoding that the peer supports. */
    void setMessageLimit(ConnectionId connection, PeerInfo peer, int bytes) {
        step.add(
                new NodeAction.HandshakeDone(
                        connection,
                        bytes,
                        peer.hasCapability(Capability.COMPACT) ? Encoding.CBOR : Encoding.JSON,
                        peer.nodeId()));
    }

    private void perform(PeerEffect effect) {
        switch (effect) {
            case PeerEffect.Dial(var address) -> step.add(new NodeAction.Dial(address));
            case PeerEffect.Send(ConnectionId to, Message message) -> step.add(new NodeAction.Send(to, message));
            case PeerEffect.Encrypt(ConnectionId connection, var last) ->
                    step.add(new NodeAction.Encrypt(connection, last));
            case PeerEffect.Close(ConnectionId connection, CloseReason reason, String detail) ->
                    step.add(new NodeAction.Close(connection, reason, detail));
            case PeerEffect.Arm(var timer, Duration delay) ->
                    step.add(new NodeEffect.Arm(new NodeTimer.Peers(timer), delay));
            case PeerEffect.PeerReady(ConnectionId connection, PeerInfo peer) -> ready.accept(connection, peer);
            case PeerEffect.PeerGone(ConnectionId connection, PeerInfo peer, _) -> gone.accept(connection, peer);
            case PeerEffect.Deliver(ConnectionId from, Message message) -> received.accept(from, message);
            case PeerEffect.SaveAddresses(var peers) -> step.add(new NodeAction.SaveAddresses(peers));
            case PeerReport report -> step.add(new NodeReport.Peers(report));
        }
    }
}
