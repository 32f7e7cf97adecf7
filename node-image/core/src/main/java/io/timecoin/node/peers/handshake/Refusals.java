package io.timecoin.node.peers.handshake;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.PeerReport.RefusedByPeer;
import io.timecoin.node.peers.handshake.HandshakeResult.Refused;
import io.timecoin.node.wire.Capability;
import io.timecoin.node.wire.ConnectionMessage.Ack;
import io.timecoin.node.wire.ConnectionMessage.Handshake;
import io.timecoin.node.wire.ConnectionMessage.Refusal;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Writes and reads the message that tells a misconfigured dialer why it is refused (protocol.md, Handshake). */
public final class Refusals {
    private static final String REFUSED = "Refused";

    /** The reasons that are sent, and what the dialer's owner can do about each. */
    private static final Map<String, String> ADVICE =
            Map.of(
                    CloseReason.WRONG_GENESIS.name(),
                    "that peer has another genesis. Get the network's current genesis or join string, or remove the peer",
                    CloseReason.WRONG_NETWORK.name(),
                    "that peer is on another network. Correct the setting network, or remove the peer",
                    CloseReason.WRONG_VERSION.name(),
                    "that peer speaks another protocol version. Upgrade the older of the two",
                    CloseReason.ENCRYPTION_REQUIRED.name(),
                    "that peer requires encryption. Set p2p.encryption to preferred",
                    CloseReason.SELF_CONNECTION.name(),
                    "that peer has this node's key. Stop one of the two, and give it a key of its own");

    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]");

    private Refusals() {}

    /** Returns the message for a refused dialer, if it can read one and its owner can fix the cause. */
    public static Optional<Ack> explain(Handshake opening, Refused why) {
        Refusal refusal = new Refusal(why.reason().name(), why.detail());
        return opening.node()
                .filter(dialer -> dialer.capabilities().contains(Capability.REFUSALS))
                .filter(_ -> ADVICE.containsKey(refusal.reason()))
                .map(_ -> new Ack(REFUSED, Optional.empty(), Optional.empty(), Optional.of(refusal)));
    }

    /** Returns what the answer from this address says, if it is a refusal. */
    public static Optional<RefusedByPeer> read(PeerAddress from, Ack answer) {
        if (!answer.messageType().equals(REFUSED)) {
            return Optional.empty();
        }
        Refusal said = answer.refusal().orElse(new Refusal("", ""));
        return Optional.of(
                new RefusedByPeer(
                        from,
                        ADVICE.containsKey(said.reason()) ? said.reason() : "UNKNOWN",
                        UNPRINTABLE.matcher(said.detail()).replaceAll("?"),
                        ADVICE.getOrDefault(said.reason(), "read this node's log, or ask that peer's owner")));
    }
}
