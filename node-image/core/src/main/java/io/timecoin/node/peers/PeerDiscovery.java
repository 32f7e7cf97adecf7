package io.timecoin.node.peers;

import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerEffect;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.peers.api.PeerTimer;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.ConnectionMessage.GetPeers;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Discovers peers among the learned addresses: any peers while this node has few, and voters. A voter needs all other
 * voters, because each must receive what the others sign. A standby or full node needs a few, which relay the rest.
 */
final class PeerDiscovery {
    /** Interval between dials of untried addresses, so that a set of 30 is reached within half a minute. */
    private static final Duration UNTRIED_DIAL_INTERVAL = Duration.ofSeconds(1);

    /** Number of voters that a standby or full node connects to: enough that one is honest and running. */
    private static final int MIN_CONNECTED_VOTERS = 4;

    private final NodeId own;
    private final PeerSettings settings;
    private final Sessions sessions;
    private final Dialer dialer;
    private final Step<PeerEffect> out;
    private SortedSet<NodeId> members = new TreeSet<>();
    private int wantedVoters = MIN_CONNECTED_VOTERS;
    private boolean isQuick;
    private int asked;

    PeerDiscovery(LocalNode local, PeerSettings settings, Sessions sessions, Dialer dialer, Step<PeerEffect> out) {
        this.own = local.id();
        this.settings = settings;
        this.sessions = sessions;
        this.dialer = dialer;
        this.out = out;
    }

    void setMembers(Collection<NodeId> changed) {
        members = new TreeSet<>(changed);
    }

    void begin() {
        arm(lacksMember());
    }

    /** Speeds up the search if newly learned addresses may include a missing voter. */
    void onAddressesLearned() {
        if (!isQuick && lacksMember() && dialer.hasUntried(this::isWanted)) {
            arm(true);
        }
    }

    /** Sets how many voters a standby or full node connects to, if that is more than usual, and searches at once. */
    void wantVoters(int count) {
        wantedVoters = Math.max(MIN_CONNECTED_VOTERS, count);
        if (!isQuick && lacksMember()) {
            arm(true);
        }
    }

    /** Updates the voter set and, if a voter is missing, requests addresses from all peers. */
    void membersChanged(Collection<NodeId> changed) {
        setMembers(changed);
        if (lacksMember()) {
            sessions.ready().forEach(this::requestAddresses);
        }
    }

    /**
     * Whether to request addresses from a peer that has just connected. Each answer lists all voters, so only the first
     * peers are asked. A dialled non-voter may be the only way to a missing voter: unlike a voter, it relays no
     * notices.
     */
    boolean isWorthAsking(Session peer) {
        return sessions.ready().size() <= settings.candidates().wantedPeers()
                || (peer.isOutbound() && !members.contains(peer.nodeId().orElseThrow()) && lacksMember());
    }

    /** Tries the next address. */
    void onDue() {
        boolean lacksMember = lacksMember();
        boolean wasUntried = (lacksMember || lacksPeers()) && dialer.tryLearned(this::isWanted);
        if (lacksMember && !wasUntried) {
            requestAddressesFromNext();
        }
        arm(lacksMember && wasUntried);
    }

    /** Whether to keep a peer found at a learned address. */
    boolean isWanted(NodeId peer) {
        return members.contains(peer) || lacksPeers();
    }

    private boolean isWanted(PeerAddressBook.Entry entry) {
        return entry.id().isEmpty() || isWanted(entry.id().get());
    }

    private boolean lacksPeers() {
        return sessions.ready().size() < settings.candidates().wantedPeers();
    }

    private boolean lacksMember() {
        long connected = members.stream().filter(sessions::connected).count();
        return connected < (members.contains(own) ? members.size() - 1 : Math.min(wantedVoters, members.size()));
    }

    /** Requests addresses from peers in round-robin order, because they take time to learn of a new node. */
    private void requestAddressesFromNext() {
        List<Session> ready = sessions.ready();
        if (!ready.isEmpty()) {
            requestAddresses(ready.get(Math.floorMod(asked++, ready.size())));
        }
    }

    private void requestAddresses(Session peer) {
        if (peer.hello.isPresent()) {
            out.add(new PeerEffect.Send(peer.id, new GetPeers()));
        }
    }

    private void arm(boolean quick) {
        isQuick = quick;
        out.add(new PeerEffect.Arm(new PeerTimer.CandidatesDue(), quick ? UNTRIED_DIAL_INTERVAL : interval()));
    }

    /** Returns the search interval. While a voter is missing, it is capped at the configured peers' maximum backoff. */
    private Duration interval() {
        Duration usual = settings.candidates().interval();
        Duration longest = settings.backoff().max();
        return lacksMember() && longest.compareTo(usual) < 0 ? longest : usual;
    }
}
