package io.timecoin.node.core.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.Capability;
import io.timecoin.node.wire.MemberNotice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Publishes this voter's notice (its address and the rule set that it signals) and holds the others' newest ones. */
public final class MemberNotices {
    /** Notices are repeated with each heartbeat and expire after this time: their author may have been rolled back. */
    private static final Duration TTL = Duration.ofMinutes(3);

    private record Received(MemberNotice notice, Instant at) {}

    private final Signer own;
    private final SignatureVerifier signatures;
    private final LocalChain chain;
    private final PeerTable peers;
    private final MessageRelay relay;
    private final PresenceTracker presence;
    private final Step<NodeEffect> step;
    private final NavigableMap<PublicKey, Received> heard = new TreeMap<>();
    private Optional<MemberNotice> said = Optional.empty();

    public MemberNotices(
            Signer own,
            SignatureVerifier signatures,
            LocalChain chain,
            PeerTable peers,
            MessageRelay relay,
            PresenceTracker presence,
            Step<NodeEffect> step) {
        this.own = own;
        this.signatures = signatures;
        this.chain = chain;
        this.peers = peers;
        this.relay = relay;
        this.presence = presence;
        this.step = step;
    }

    /** Broadcasts this voter's address and the rule set that it signals. */
    public void publish(int rules) {
        heard.values().removeIf(one -> one.at().plus(TTL).isBefore(step.now()));
        if (!chain.members().contains(own.publicKey())) {
            return;
        }
        String address = peers.ownAddress().map(PeerAddress::toString).orElse("");
        if (said.filter(last -> last.address().equals(address) && last.rules() == rules).isEmpty()) {
            long number = Math.max(step.now().toEpochMilli(), said.map(MemberNotice::number).orElse(0L) + 1);
            said = Optional.of(MemberNotice.sign(chain.chainId(), number, address, rules, own));
        }
        repeat();
    }

    /** Broadcasts this voter's last notice again. */
    public void repeat() {
        List<ConnectionId> to = peers.ready(peer -> peer.hasCapability(Capability.NOTICES));
        said.flatMap(notice -> NodeAction.Send.toAll(to, notice)).ifPresent(step::add);
    }

    public void peerReady(ConnectionId connection, PeerInfo peer) {
        if (peer.hasCapability(Capability.NOTICES)) {
            said.ifPresent(notice -> step.add(new NodeAction.Send(connection, notice)));
        } else {
            peer.publicKey().ifPresent(heard::remove);
        }
    }

    /** Handles a notice and returns whether it is new. */
    public boolean received(ConnectionId from, MemberNotice notice) {
        Optional<MemberNotice> known = Optional.ofNullable(heard.get(notice.author())).map(Received::notice);
        boolean isNews = known.filter(last -> last.number() >= notice.number()).isEmpty();
        if (!chain.members().contains(notice.author()) || !(isNews || known.equals(Optional.of(notice)))) {
            return false;
        }
        if (isNews && !notice.hasValidSignature(chain.chainId(), signatures)) {
            step.add(
                    new NodeReport.MessageRefused(
                            from, "the notice of " + notice.author() + " has an invalid signature"));
            return false;
        }
        heard.put(notice.author(), new Received(notice, step.now()));
        presence.noticeReceived(notice.author());
        relay.relay(from, notice.author(), notice.signature(), notice);
        return isNews;
    }

    /** Returns the rule set number that a voter has signalled recently, or that of the first rule set. */
    public int signalledRules(PublicKey member) {
        Optional<MemberNotice> notice =
                member.equals(own.publicKey()) ? said : Optional.ofNullable(heard.get(member)).map(Received::notice);
        return notice.map(MemberNotice::rules).orElse(RuleSet.FIRST.number());
    }
}
