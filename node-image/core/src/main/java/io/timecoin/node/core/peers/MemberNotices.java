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
import io.timecoin.node.masternode.Heartbeat;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.Capability;
import io.timecoin.node.wire.MemberNotice;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Publishes this voter's notice (its address and the rule set that it signals) and holds the others' newest ones.
 *
 * <p>Anybody can replay a notice, so only a fresh one shows that its author is there: each has a new number, which is
 * the time. Releases before 1.7.0 repeat one notice, which counts for as long as their heartbeats do.
 */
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
    private final Function<PublicKey, Optional<Instant>> heartbeatExpiry;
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
            Function<PublicKey, Optional<Instant>> heartbeatExpiry,
            Step<NodeEffect> step) {
        this.heartbeatExpiry = heartbeatExpiry;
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
        if (chain.members().contains(own.publicKey())) {
            broadcast(rules);
        }
    }

    /** Broadcasts this voter's notice again, with a new number. */
    public void repeat() {
        said.map(MemberNotice::rules).ifPresent(this::broadcast);
    }

    private void broadcast(int rules) {
        long number = Math.max(step.now().toEpochMilli(), said.map(MemberNotice::number).orElse(0L) + 1);
        String address = peers.ownAddress().map(PeerAddress::toString).orElse("");
        MemberNotice notice = MemberNotice.sign(chain.chainId(), number, address, rules, own);
        said = Optional.of(notice);
        NodeAction.Send.toAll(peers.ready(peer -> peer.hasCapability(Capability.NOTICES)), notice).ifPresent(step::add);
    }

    public void peerReady(ConnectionId connection, PeerInfo peer) {
        if (peer.hasCapability(Capability.NOTICES)) {
            said.ifPresent(notice -> step.add(new NodeAction.Send(connection, notice)));
        } else {
            peer.publicKey().ifPresent(heard::remove);
        }
    }

    /** Handles a notice and returns whether its address is worth a dial: it is new, or its author is back. */
    public boolean received(ConnectionId from, MemberNotice notice) {
        Optional<MemberNotice> known = Optional.ofNullable(heard.get(notice.author())).map(Received::notice);
        boolean isNews = known.filter(last -> last.number() >= notice.number()).isEmpty();
        if (!chain.members().contains(notice.author()) || !(isNews || known.equals(Optional.of(notice)))) {
            return false;
        }
        boolean isFresh = isNews && Heartbeat.isTimely(Instant.ofEpochMilli(notice.number()), step.now());
        Instant notAfter =
                isFresh || peers.key(from).equals(Optional.of(notice.author()))
                        ? Instant.MAX
                        : heartbeatExpiry.apply(notice.author()).orElse(Instant.MIN);
        if (!step.now().isBefore(notAfter)) {
            return false;
        }
        if (isNews && !notice.hasValidSignature(chain.chainId(), signatures)) {
            step.add(
                    new NodeReport.MessageRefused(
                            from, "the notice of " + notice.author() + " has an invalid signature"));
            return false;
        }
        boolean isBack = isNews && !presence.isInTouch(notice.author());
        heard.put(notice.author(), new Received(notice, step.now()));
        if (isFresh) {
            presence.freshNoticeReceived(notice.author());
        } else {
            presence.noticeReceived(notice.author(), notAfter);
        }
        relay.relay(from, notice.author(), notice.signature(), notice);
        return isBack || known.filter(last -> last.address().equals(notice.address())).isEmpty();
    }

    /** Returns the rule set number that a voter has signalled recently, or that of the first rule set. */
    public int signalledRules(PublicKey member) {
        Optional<MemberNotice> notice =
                member.equals(own.publicKey()) ? said : Optional.ofNullable(heard.get(member)).map(Received::notice);
        return notice.map(MemberNotice::rules).orElse(RuleSet.FIRST.number());
    }
}
