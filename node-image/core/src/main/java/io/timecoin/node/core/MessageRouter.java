package io.timecoin.node.core;

import io.timecoin.node.chain.Block;
import io.timecoin.node.consensus.ConsensusEvent;
import io.timecoin.node.core.consensus.ConsensusDriver;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.finality.FinalityDriver;
import io.timecoin.node.core.heartbeat.HeartbeatDriver;
import io.timecoin.node.core.peers.MemberNotices;
import io.timecoin.node.core.peers.MessageRelay;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.BlockMessage;
import io.timecoin.node.wire.BlockMessage.BlockResponse;
import io.timecoin.node.wire.ConnectionMessage;
import io.timecoin.node.wire.ConsensusMessage;
import io.timecoin.node.wire.ExtensionMessage;
import io.timecoin.node.wire.FinalityMessage;
import io.timecoin.node.wire.GenesisMessage;
import io.timecoin.node.wire.MasternodeMessage;
import io.timecoin.node.wire.MasternodeMessage.SlotCount;
import io.timecoin.node.wire.MemberNotice;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.PassOn;
import io.timecoin.node.wire.StopMessage;
import io.timecoin.node.wire.TransactionMessage;
import io.timecoin.node.wire.TransactionMessage.TransactionBroadcast;
import io.timecoin.node.wire.UtxoMessage;
import java.util.Optional;

/** Dispatches each peer message to the component that handles it. */
record MessageRouter(
        LocalChain chain,
        PeerTable peers,
        PeerEffectHandler peerEffects,
        BlockMessageRouter chainMessages,
        ConsensusDriver driver,
        FinalityDriver finality,
        HeartbeatDriver heartbeats,
        MemberNotices notices,
        MessageRelay relay,
        ShutdownDriver shutdown,
        QueryResponder responder,
        GenesisMessage.GenesisText genesisText,
        Step<NodeEffect> step) {

    void received(ConnectionId from, Message message) {
        switch (message) {
            case ConsensusMessage.ConsensusQuery query -> step.add(new NodeAction.Send(from, responder.answer(query)));
            case ConsensusMessage consensusMessage -> chainMessages.received(from, consensusMessage);
            case ExtensionMessage extension -> chainMessages.received(from, extension);
            case BlockResponse(Block block) -> driver.received(block.height(), new ConsensusEvent.BlockFetched(block));
            case BlockMessage _ when chainMessages.isDropped() -> {}
            case BlockMessage question -> answer(from, responder.answer(question, needsShortMessages(from)));
            case MasternodeMessage.HeartbeatBroadcast heartbeat -> {
                heartbeats.received(from, heartbeat);
                if (peers.key(from).equals(Optional.of(heartbeat.masternodePubkey()))) {
                    heartbeat.slots().ifPresent(slots -> receivedSlotCount(from, slots));
                }
            }
            case MasternodeMessage.HeartbeatAttestation attestation -> heartbeats.received(from, attestation);
            case MasternodeMessage question -> answer(from, responder.answer(question));
            case TransactionBroadcast broadcast -> finality.received(from, broadcast);
            case FinalityMessage finalityMessage -> finality.received(from, finalityMessage);
            case TransactionMessage question -> answer(from, responder.answer(question));
            case UtxoMessage question -> answer(from, responder.answer(question));
            case MemberNotice notice -> receivedNotice(from, notice);
            case PassOn lacking -> relay.received(from, lacking);
            case StopMessage stop -> shutdown.received(from, stop);
            case GenesisMessage.GetGenesis() -> step.add(new NodeAction.Send(from, genesisText));
            case GenesisMessage.GenesisText _, ConnectionMessage _ -> {}
        }
    }

    private void receivedNotice(ConnectionId from, MemberNotice notice) {
        if (notices.received(from, notice)) {
            peerEffects.perform(
                    peers.step(
                            new PeerEvent.Announced(from, NodeId.of(notice.author()), notice.address()), step.now()));
        }
    }

    /** Missed slot counts are comparable only at the same height. */
    private void receivedSlotCount(ConnectionId from, SlotCount slots) {
        Optional<PublicKey> masternode = peers.key(from).filter(chain.members()::contains);
        if (masternode.isPresent() && slots.height() == chain.height()) {
            peers.updateHeight(from, slots.height());
            driver.missedSlots().countReported(masternode.get(), slots.missed(), chain.members().quorum());
        }
    }

    private boolean needsShortMessages(ConnectionId peer) {
        return peers.peer(peer).filter(PeerInfo::requiresShortLines).isPresent();
    }

    private void answer(ConnectionId to, Optional<? extends Message> answer) {
        answer.ifPresent(message -> step.add(new NodeAction.Send(to, message)));
    }
}
