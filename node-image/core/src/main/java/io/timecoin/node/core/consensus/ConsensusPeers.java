package io.timecoin.node.core.consensus;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.MemberMessage;
import io.timecoin.node.consensus.ConsensusWire;
import io.timecoin.node.consensus.Rotation;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.Capability;
import io.timecoin.node.wire.ConsensusMessage;
import io.timecoin.node.wire.ExtensionMessage;
import io.timecoin.node.wire.ExtensionMessage.GetBlockProposal;
import io.timecoin.node.wire.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Sends consensus messages to the ready peers that support them. Reference nodes never get them, because a proposal
 * stops such a node permanently (protocol.md, Reference nodes).
 */
public final class ConsensusPeers {
    /** Each peer that is asked sends the whole block, and the memory for incomplete lines holds only a few. */
    private static final int BLOCK_SOURCES = 4;

    private final PublicKey own;
    private final LocalChain chain;
    private final PeerTable table;
    private final Step<NodeEffect> step;
    private final ResendBackoff backoff;

    /** How often each peer has shown that it lacks a decided block. */
    private final Map<ConnectionId, Long> lateMessages = new TreeMap<>();

    private int blockRequests;

    public ConsensusPeers(PublicKey own, LocalChain chain, PeerTable table, Step<NodeEffect> step) {
        this.own = own;
        this.chain = chain;
        this.table = table;
        this.step = step;
        this.backoff = new ResendBackoff(step);
    }

    /**
     * @param mayBeCompact whether the peers can find the payments of a proposal by their txids
     */
    void broadcast(MemberMessage message, boolean mayBeCompact) {
        List<ConnectionId> to =
                table.ready(peer -> peer.hasCapability(Capability.CONSENSUS)).stream()
                        .filter(peer -> backoff.admits(peer, message))
                        .toList();
        backoff.report();
        if (to.isEmpty()) {
            return;
        }
        ConsensusMessage whole = ConsensusWire.toWire(message);
        if (mayBeCompact
                && whole instanceof ConsensusMessage.BlockProposal proposal
                && proposal.block().transactions().size() > 1) {
            Map<Boolean, List<ConnectionId>> byForm =
                    to.stream()
                            .collect(
                                    Collectors.partitioningBy(peer -> table.hasCapability(peer, Capability.PROPOSALS)));
            sendAll(byForm.getOrDefault(true, List.of()), ExtensionMessage.CompactProposal.of(proposal));
            sendAll(byForm.getOrDefault(false, List.of()), whole);
        } else {
            sendAll(to, whole);
        }
    }

    private void sendAll(List<ConnectionId> to, Message message) {
        NodeAction.Send.toAll(to, message).ifPresent(step::add);
    }

    void send(PublicKey to, MemberMessage message) {
        connection(to)
                .filter(peer -> !(message instanceof CommitCertificate) || takesTurnToAnswer(peer))
                .filter(peer -> backoff.admits(peer, message))
                .ifPresent(peer -> step.add(new NodeAction.Send(peer, ConsensusWire.toWire(message))));
        backoff.report();
    }

    /** Counts a peer's message for a decided height, and returns whether this node answers it with the certificate. */
    boolean takesTurnToAnswer(ConnectionId peer) {
        return Rotation.isTurnOf(own, chain.members(), peer.hashCode() + lateMessages.merge(peer, 1L, Long::sum));
    }

    /**
     * Requests a block from the voters that have it or, if none of them is connected, from relaying peers. Each request
     * goes to the next few of them, and each node begins elsewhere, so that no source must send the block to all.
     */
    void requestBlock(long height, Hash block, List<PublicKey> from) {
        List<ConnectionId> known = from.stream().flatMap(key -> connection(key).stream()).toList();
        List<ConnectionId> to = known.isEmpty() ? table.ready(peer -> peer.hasCapability(Capability.RELAY)) : known;
        List<ConnectionId> inTurn = new ArrayList<>(to);
        Collections.rotate(inTurn, own.hashCode() - BLOCK_SOURCES * blockRequests++);
        sendAll(inTurn.stream().limit(BLOCK_SOURCES).toList(), new GetBlockProposal(height, block));
    }

    public void removeConnection(ConnectionId connection) {
        backoff.removeConnection(connection);
        lateMessages.remove(connection);
    }

    public boolean supportsConsensus(ConnectionId connection) {
        return table.hasCapability(connection, Capability.CONSENSUS);
    }

    private Optional<ConnectionId> connection(PublicKey key) {
        return table.connection(key).filter(this::supportsConsensus);
    }
}
