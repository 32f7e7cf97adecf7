package io.timecoin.node.core.peers;

import io.timecoin.node.accounts.RelayAccounts;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.step.BoundedMap;
import io.timecoin.node.step.Cooldown;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.Capability;
import io.timecoin.node.wire.ExtensionMessage;
import io.timecoin.node.wire.FinalityMessage;
import io.timecoin.node.wire.MasternodeMessage;
import io.timecoin.node.wire.MemberNotice;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.PassOn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Relays a voter's signed messages to nodes that have no direct connection to it (protocol.md, Connections). A node
 * that lacks a connection subscribes at a few other voters. A fully connected node causes no relay traffic.
 */
public final class MessageRelay {
    /** Relays per missing voter: enough to tolerate a failure, and few enough for large blocks. */
    private static final int RELAYS = 3;

    /** A standby uses one relay: it does not vote, it fetches what it misses, and there may be a thousand standbys. */
    private static final int STANDBY_RELAYS = 1;

    /** Relays rotate at this interval, because a relay may not be connected to the voter either. */
    private static final Duration MIN_ROTATION_INTERVAL = Duration.ofSeconds(10);

    /** A rotation may cost a message to each relaying peer, so with many the interval is this for each. */
    private static final Duration ROTATION_INTERVAL_PER_PEER = Duration.ofMillis(500);

    /** The time between checks for missing voters, which gives connections time to open or recover. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /**
     * While dials are queued, only one in this many checks subscribes at relays: most of the missing peers are about to
     * connect, and relaying for all of them would triple the traffic just when the node is busiest.
     */
    private static final int POLLS_WHILE_DIALLING = 300;

    /** An author's own duplicates are dropped for this long, which is less than its resend interval. */
    private static final Duration DEDUP_WINDOW = Duration.ofMillis(400);

    /** Signatures kept to detect duplicates: those of several rounds and heartbeats of the largest set. */
    private static final int DEDUP_CAPACITY = 4_096;

    /** A subscriber may be a few seats ahead of this node. Further keys that are not of voters are ignored. */
    private static final int UNKNOWN_AUTHORS = 16;

    private final PublicKey own;
    private final LocalChain chain;
    private final PeerTable peers;
    private final Step<NodeEffect> step;
    private final SortedMap<ConnectionId, SortedSet<PublicKey>> wanted = new TreeMap<>();
    private final SortedMap<ConnectionId, SortedSet<PublicKey>> asked = new TreeMap<>();
    private final Map<Signature, Instant> passed = new BoundedMap<>(DEDUP_CAPACITY);
    private final RelayAccounts accounts = new RelayAccounts();

    /** The relays of each missing voter. They are kept for a turn, so that a new connection does not move them all. */
    private final Map<PublicKey, List<ConnectionId>> chosen = new TreeMap<>();

    private Instant turnBegan = Instant.MIN;
    private long turn;
    private Instant lastPoll = Instant.MIN;
    private int skippedPolls;

    public MessageRelay(PublicKey own, LocalChain chain, PeerTable peers, Step<NodeEffect> step) {
        this.own = own;
        this.chain = chain;
        this.peers = peers;
        this.step = step;
    }

    /** Drops the subscriptions of a closed connection. */
    public void removeConnection(ConnectionId connection) {
        wanted.remove(connection);
        asked.remove(connection);
    }

    /** Replaces the set of voters whose messages a peer wants relayed. */
    public void received(ConnectionId from, PassOn message) {
        if (message.authors().isEmpty()) {
            wanted.remove(from);
        } else {
            NavigableSet<PublicKey> authors = new TreeSet<>();
            // The set's own copies of the keys, which all subscribers share.
            message.authors().forEach(key -> chain.members().find(key).map(Member::publicKey).ifPresent(authors::add));
            message.authors().stream()
                    .filter(key -> !chain.members().contains(key))
                    .limit(UNKNOWN_AUTHORS)
                    .forEach(authors::add);
            wanted.put(from, authors);
        }
    }

    /** Whether any peer has subscribed to this author. */
    public boolean isWanted(PublicKey author) {
        return !wanted.isEmpty() && wanted.values().stream().anyMatch(authors -> authors.contains(author));
    }

    /** Relays a verified message to the peers that subscribed to its author, as far as its account allows. */
    public void relay(ConnectionId from, PublicKey author, Signature signature, Message message) {
        if (wanted.isEmpty()) {
            return;
        }
        List<ConnectionId> to =
                wanted.entrySet().stream()
                        .filter(entry -> entry.getValue().contains(author))
                        .map(Map.Entry::getKey)
                        .filter(connection -> !connection.equals(from))
                        .filter(connection -> canRead(connection, message))
                        .filter(connection ->
                                !(message instanceof MasternodeMessage.HeartbeatAttestation && isStandby(connection)))
                        .toList();
        if (!to.isEmpty()
                && isDue(signature, dedupWindow(from, author, message))
                && accounts.admit(peers.key(from).filter(chain::isVoter), author, message, step.now())) {
            passed.put(signature, step.now());
            step.add(new NodeAction.Send(to, message));
        }
    }

    /**
     * Voters that lack the same author subscribe at each other. A relayed copy would circle among them for as long as
     * they are slower than the window, and keep them slow, so its window is long.
     */
    private Duration dedupWindow(ConnectionId from, PublicKey author, Message message) {
        if (!peers.key(from).equals(Optional.of(author))) {
            return PresenceTracker.noticeInterval(chain.members()).multipliedBy(4).dividedBy(5);
        }
        return message instanceof MemberNotice ? PresenceTracker.DEDUP_WINDOW : DEDUP_WINDOW;
    }

    private boolean canRead(ConnectionId connection, Message message) {
        return switch (message) {
            case FinalityMessage.TransactionApprovals batch when !batch.claims().isEmpty() ->
                    peers.hasCapability(connection, Capability.CLAIMS);
            case ExtensionMessage.ExtraBlockRequest _ -> peers.hasCapability(connection, Capability.EXTRA_BLOCKS);
            case Message _ -> true;
        };
    }

    private boolean isStandby(ConnectionId connection) {
        return peers.key(connection).flatMap(chain.membership()::standby).isPresent();
    }

    private boolean isDue(Signature signature, Duration repetition) {
        Instant last = passed.remove(signature);
        if (last != null) {
            // A message that keeps arriving is remembered the longest.
            passed.put(signature, last);
        }
        return last == null || !Cooldown.isRunning(last, repetition, step.now());
    }

    /** Periodically checks which voters are not connected, and subscribes to their messages. */
    public void recheck() {
        if (Cooldown.isRunning(lastPoll, POLL_INTERVAL, step.now())) {
            return;
        }
        boolean isFirst = lastPoll.equals(Instant.MIN);
        lastPoll = step.now();
        skippedPolls++;
        if (!isFirst && (!peers.isDialling(step.now()) || skippedPolls >= POLLS_WHILE_DIALLING)) {
            skippedPolls = 0;
            updateSubscriptions();
        } else {
            cancelConnected();
        }
    }

    /** Cancels the subscriptions to voters that have connected. */
    private void cancelConnected() {
        asked.forEach((relay, authors) -> {
            if (authors.removeIf(author -> peers.connection(author).isPresent())) {
                step.add(new NodeAction.Send(relay, new PassOn(new ArrayList<>(authors))));
            }
        });
        asked.values().removeIf(Set::isEmpty);
    }

    private void updateSubscriptions() {
        List<PublicKey> missing = disconnectedVoters();
        if (missing.isEmpty() && asked.isEmpty()) {
            return;
        }
        List<ConnectionId> relays =
                peers.ready(peer ->
                        peer.hasCapability(Capability.RELAY) && peer.publicKey().filter(chain::isVoter).isPresent());
        SortedMap<ConnectionId, SortedSet<PublicKey>> now = new TreeMap<>();
        rotateIfDue(relays.size());
        for (PublicKey author : missing) {
            relaysOf(author, relays).forEach(relay -> now.computeIfAbsent(relay, _ -> new TreeSet<>()).add(author));
        }
        Set<ConnectionId> told = new TreeSet<>(asked.keySet());
        told.addAll(now.keySet());
        for (ConnectionId peer : told) {
            SortedSet<PublicKey> authors = now.getOrDefault(peer, new TreeSet<>());
            if (!authors.equals(asked.get(peer))) {
                step.add(new NodeAction.Send(peer, new PassOn(new ArrayList<>(authors))));
            }
        }
        asked.clear();
        asked.putAll(now);
    }

    private List<PublicKey> disconnectedVoters() {
        return chain.members().members().stream()
                .filter(member -> !member.publicKey().equals(own))
                .filter(member -> peers.connection(member.publicKey()).isEmpty())
                .map(Member::publicKey)
                .toList();
    }

    private void rotateIfDue(int relays) {
        long millis = Math.max(MIN_ROTATION_INTERVAL.toMillis(), ROTATION_INTERVAL_PER_PEER.toMillis() * relays);
        if (step.now().isBefore(turnBegan) || !step.now().isBefore(turnBegan.plusMillis(millis))) {
            turnBegan = step.now();
            turn++;
            chosen.clear();
        }
    }

    /** Returns an author's relays for this turn, and chooses again if one is gone or there were too few. */
    private List<ConnectionId> relaysOf(PublicKey author, List<ConnectionId> candidates) {
        int count = Math.min(chain.membership().standby(own).isPresent() ? STANDBY_RELAYS : RELAYS, candidates.size());
        List<ConnectionId> relays = chosen.getOrDefault(author, List.of());
        if (relays.size() != count || !candidates.containsAll(relays)) {
            long first = author.hashCode() + turn * count;
            relays =
                    IntStream.range(0, count)
                            .mapToObj(i -> candidates.get(Math.floorMod(first + i, candidates.size())))
                            .toList();
            chosen.put(author, relays);
        }
        return relays;
    }
}
