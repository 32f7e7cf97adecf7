package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.DialTarget.State;
import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerEffect;
import io.timecoin.node.peers.api.PeerReport;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.peers.api.PeerTimer;
import io.timecoin.node.status.FlappingPeer;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * Decides when to dial which address. A node that starts dials every configured peer. After a failure or a loss, the
 * node with the higher id waits a grace period longer than the other (protocol.md, Connections).
 *
 * <p>A {@link DialWindow} limits dials to configured addresses; learned addresses are tried one at a time, outside the
 * window. A voter whose host is unreachable is redialled without backoff, at one address and within the window; in a
 * large set, the lower id treats a restarting voter so too.
 */
final class Dialer {
    /** The schedule that the next dial follows. */
    private enum Retry {
        /** This node's own network may not be ready yet. */
        STARTING,
        /** The dial or the connection did not reach the peer's process. */
        UNREACHABLE,
        BACKOFF
    }

    /** Ten minutes of grace periods; then a peer is dialled even if a faulty voter keeps handshakes slow. */
    private static final int MAX_POSTPONED = 120;

    /** A new Pod's routes, network policies and name server can take a few seconds longer than its process. */
    private static final int RETRIES_WHILE_STARTING = 5;

    private final Duration grace;
    private final LocalNode local;
    private final DialSchedule schedule;
    private final Predicate<NodeId> connected;
    private final PeerAddressBook book;
    private final Step<PeerEffect> out;
    private final DialTargets targets;
    private final FlapDetector flaps = new FlapDetector();
    private final DialWindow window = new DialWindow();
    private Set<NodeId> members = Set.of();

    /** This node's entries in the peer list. Peers hand them back, and they need not be its listen address. */
    private List<PeerAddress> ownAddresses = List.of();

    private boolean hasMetVoter;
    private boolean hasQueue;
    private boolean isWindowTimerArmed;

    /**
     * Creates a dialer that fills and maintains the targets.
     *
     * @param connected whether a node has an active connection
     * @param book addresses to try when too few peers are connected
     */
    Dialer(
            LocalNode local,
            PeerSettings settings,
            Predicate<NodeId> connected,
            DialTargets targets,
            PeerAddressBook book,
            Step<PeerEffect> out) {
        this.local = local;
        this.grace = settings.directionGrace();
        this.schedule = new DialSchedule(local.id(), settings);
        this.connected = connected;
        this.targets = targets;
        this.book = book;
        this.out = out;
    }

    void setMembers(Collection<NodeId> changed) {
        members = Set.copyOf(changed);
    }

    /** Replaces the configured peer list, skipping entries that refer to this node. */
    void configure(Collection<ConfiguredPeer> peers) {
        SortedMap<PeerAddress, DialTarget> before = targets.removeConfigured();
        ownAddresses = peers.stream().filter(this::isSelf).map(ConfiguredPeer::address).toList();
        for (ConfiguredPeer peer : peers) {
            if (isSelf(peer)) {
                continue;
            }
            DialTarget known = before.get(peer.address());
            if (known != null && known.peer.equals(peer)) {
                targets.put(known);
            } else {
                DialTarget target = new DialTarget(peer, true, schedule.rank(peer.address()));
                targets.put(target);
                scheduleRetry(target, Retry.BACKOFF);
            }
        }
        before.keySet().stream().filter(address -> !targets.contains(address)).forEach(flaps::remove);
    }

    /** Queues the address when its dial timer fires. */
    void onDue(PeerAddress address) {
        targets.find(address).filter(target -> target.state == State.WAITING).ifPresent(this::enqueue);
    }

    /** Dials as many queued addresses as the window has room for; called at the end of each step. */
    void dialQueued() {
        if (hasQueue && window.hasRoom(out.now())) {
            Iterator<DialTarget> queue =
                    targets.all().filter(target -> target.state == State.QUEUED).sorted(dialOrder()).iterator();
            while (queue.hasNext() && window.hasRoom(out.now())) {
                dialOrPostpone(queue.next());
            }
            hasQueue = queue.hasNext();
        }
        if (hasQueue && !isWindowTimerArmed) {
            isWindowTimerArmed = true;
            out.add(new PeerEffect.Arm(new PeerTimer.DialWindowDue(), DialWindow.CONNECTING));
        }
    }

    /** Postpones the dial under congestion if the peer dials first: it has this node queued already. */
    private void dialOrPostpone(DialTarget target) {
        if (!schedule.dialsFirst(target.id)
                && isCongested(out.now())
                && !isFirstDialAfterWarmUp(target)
                && target.postponed++ < MAX_POSTPONED) {
            waitFor(grace, target);
        } else {
            target.postponed = 0;
            window.onDial(target.address(), out.now());
            dial(target);
        }
    }

    /** A cold JVM's first handshakes are slow too, and its running peers would redial only after their pause. */
    private boolean isFirstDialAfterWarmUp(DialTarget target) {
        return target.failures == 0 && window.hasRecovered();
    }

    private void waitFor(Duration delay, DialTarget target) {
        target.state = State.WAITING;
        out.add(new PeerEffect.Arm(new PeerTimer.DialDue(target.address()), delay));
    }

    /** Orders voters first, then by fewest failures, then peers that will not dial this node first. */
    private Comparator<DialTarget> dialOrder() {
        return Comparator.comparing((DialTarget target) -> !isMember(target.id))
                .thenComparingInt(target -> target.failures)
                .thenComparing(target -> !schedule.dialsFirst(target.id))
                .thenComparingLong(target -> target.rank);
    }

    void onWindowDue() {
        isWindowTimerArmed = false;
    }

    /** Whether dials are waiting for room in the window, on this node or probably on its peers. */
    boolean isBusy(Instant now) {
        return isCongested(now)
                || targets.all().anyMatch(target -> target.state == State.QUEUED && target.unanswered == 0);
    }

    /** Whether a voter's handshake was slow recently, in a network large enough for queues to form. */
    boolean isCongested(Instant now) {
        return members.size() > DialSchedule.FEW_VOTERS && window.isCongested(now);
    }

    /** Called when a dial has connected and its handshake begins. */
    void onConnected(PeerAddress address) {
        window.onConnected(address, out.now());
    }

    /** Called when a handshake completes, whether or not its connection is kept. */
    void onHandshakeCompleted(Session session) {
        if (session.isOutbound()) {
            window.onCompleted(session.remote, out.now());
        }
        if (isMember(session.nodeId())) {
            hasMetVoter = true;
            window.onVoterHandshake(session.age(out.now()), out.now());
            targets.all()
                    .filter(target -> target.state == State.WAITING && target.postponed > 0)
                    .filter(this::isFirstDialAfterWarmUp)
                    .forEach(this::enqueue);
        }
    }

    /**
     * Dials one address from the address book, if any leads to a peer that is not connected yet.
     *
     * @param wanted filters the candidates
     * @return whether the address had not failed before, or another such dial is in progress
     */
    boolean tryLearned(Predicate<PeerAddressBook.Entry> wanted) {
        boolean trying =
                targets.all()
                        .filter(target -> !target.configured && target.unanswered == 0)
                        .anyMatch(target -> target.state == State.DIALLING);
        if (trying) {
            return true;
        }
        Predicate<PeerAddressBook.Entry> qualifies = wanted.and(this::isWorthTrying);
        Optional<PeerAddressBook.Entry> next = untriedVoter(qualifies).or(() -> book.best(qualifies));
        next.ifPresent(this::tryOnce);
        return next.filter(entry -> entry.failures() == 0).isPresent();
    }

    /** Whether the address book has a matching candidate that has not failed yet. */
    boolean hasUntried(Predicate<PeerAddressBook.Entry> wanted) {
        return book.best(wanted.and(this::isWorthTrying)).filter(entry -> entry.failures() == 0).isPresent();
    }

    /** Picks an untried voter. Each node starts with a different one, which spreads followers across voters. */
    private Optional<PeerAddressBook.Entry> untriedVoter(Predicate<PeerAddressBook.Entry> qualifies) {
        List<PeerAddressBook.Entry> voters =
                book.all(entry -> entry.failures() == 0 && isMember(entry.id()) && qualifies.test(entry));
        return voters.isEmpty()
                ? Optional.empty()
                : Optional.of(voters.get(Math.floorMod(local.id().hashCode(), voters.size())));
    }

    private boolean isWorthTrying(PeerAddressBook.Entry entry) {
        return !targets.contains(entry.address())
                && !ownAddresses.contains(entry.address())
                && !local.listenAddress().equals(Optional.of(entry.address()))
                && entry.id().filter(connected).isEmpty()
                && penalty(entry.address(), entry.id()).isZero();
    }

    private void tryOnce(PeerAddressBook.Entry entry) {
        dial(addLearned(entry.address(), entry.id()));
    }

    private DialTarget addLearned(PeerAddress address, Optional<NodeId> id) {
        DialTarget target = new DialTarget(new ConfiguredPeer(Optional.empty(), address, ""), false, 0);
        if (members.contains(local.id())) {
            // Only a voter needs this very peer, and so keeps dialling if it is unreachable.
            target.id = id.filter(members::contains);
        }
        targets.put(target);
        return target;
    }

    /** Called when a dial fails before its handshake, for example because nothing listens at the address. */
    void onNotConnected(PeerAddress address, String reason) {
        boolean awaitsDial = targets.find(address).filter(this::awaitsDial).isPresent();
        onDialEnded(address, reason, unlessStarting(address, awaitsDial ? Retry.UNREACHABLE : Retry.BACKOFF));
    }

    /** Until this node has met a voter, a dial that does not connect may have failed at this end. */
    private Retry unlessStarting(PeerAddress address, Retry usual) {
        return targets.find(address)
                .filter(target -> target.wasDialledAlone && target.configured && isMember(target.id))
                .filter(target -> target.failures < RETRIES_WHILE_STARTING)
                .map(_ -> Retry.STARTING)
                .orElse(usual);
    }

    /** Whether the peer, once it runs, may postpone its own dial, and so would wait for the end of a backoff. */
    private boolean awaitsDial(DialTarget target) {
        return members.size() > DialSchedule.FEW_VOTERS
                && members.contains(local.id())
                && target.configured
                && schedule.dialsFirst(target.id)
                && DialSchedule.mayBeRestarting(target.failures, members.size());
    }

    /** Called when the handshake of a dial fails. */
    void onFailure(PeerAddress address, String reason) {
        onDialEnded(address, reason, Retry.BACKOFF);
    }

    /** Called when a dial or its handshake gets no answer from the host. */
    void onUnanswered(PeerAddress address, String reason) {
        onDialEnded(address, reason, unlessStarting(address, Retry.UNREACHABLE));
    }

    private void onDialEnded(PeerAddress address, String reason, Retry retry) {
        window.onFailed(address);
        targets.find(address)
                .filter(target -> target.state == State.DIALLING)
                .ifPresent(target -> failed(target, reason, retry));
    }

    /** Called after {@link #onFailure} if the peer has given a reason. */
    void onRefusal(PeerReport.RefusedByPeer refusal) {
        targets.find(refusal.address()).ifPresent(target -> target.refusal = Optional.of(refusal));
    }

    /** Called when the dial reached this node itself. */
    void onSelf(PeerAddress address) {
        window.onFailed(address);
        targets.find(address).ifPresent(target -> target.state = State.SELF);
    }

    /** Marks the peer's targets as connected after a handshake in either direction. */
    void onReady(Session session) {
        if (session.isOutbound()) {
            targets.find(session.remote)
                    .ifPresent(target -> {
                        target.state = State.CONNECTED;
                        target.id = session.nodeId().or(() -> target.id);
                        target.lastReached = out.now();
                    });
        }
        targets.of(session).filter(DialTarget::isPending).forEach(target -> target.state = State.CONNECTED);
        targets.of(session)
                .filter(target -> session.mayListenAt(target.address()))
                .forEach(target -> target.isFailing = false);
    }

    /** Resets the failure count on the peer's first traffic, which shows that it accepted the connection too. */
    void onAlive(Session session) {
        targets.of(session)
                .forEach(target -> {
                    target.failures = 0;
                    target.unanswered = 0;
                });
    }

    /** Called when a connection has lasted {@link FlapDetector#STABLE_AFTER}. */
    void onStable(Session session) {
        targets.of(session).forEach(target -> flaps.remove(target.address()));
    }

    /** Called when a peer's last connection closes. Short-lived ones count as failed dials, even with traffic. */
    void onLost(Session session, CloseReason why, String reason) {
        boolean isDeadPath = why == CloseReason.DEAD_PATH;
        if (isDeadPath && targets.of(session).findAny().isEmpty()) {
            addVoterThatDialledIn(session);
        }
        for (DialTarget target : targets.of(session).toList()) {
            if (target.state == State.CONNECTED) {
                if (!isDeadPath) {
                    flaps.onLost(target.address(), session, reason, out.now());
                }
                target.onFailure(reason);
                target.failures = Math.max(target.failures + 1, flaps.drops(target.address(), out.now()));
                scheduleRetry(target, isDeadPath ? Retry.UNREACHABLE : Retry.BACKOFF);
            }
        }
    }

    /** The other end may not have noticed the outage, and then sees an ordinary reset. */
    private void addVoterThatDialledIn(Session session) {
        session.announcedAddress()
                .filter(address -> !targets.contains(address))
                .filter(_ -> members.contains(local.id()) && isMember(session.nodeId()))
                .ifPresent(address -> addLearned(address, session.nodeId()).state = State.CONNECTED);
    }

    /** Returns the working configured addresses at which a node of this chain is expected or has been seen. */
    List<PeerAddress> configuredOfChain() {
        return targets.workingConfigured(target -> isMember(target.id) || book.servesChain(target.address()));
    }

    List<FlappingPeer> flapping(Instant now) {
        return flaps.flapping(now);
    }

    private void enqueue(DialTarget target) {
        target.state = State.QUEUED;
        hasQueue = true;
    }

    private void dial(DialTarget target) {
        target.state = State.DIALLING;
        target.wasDialledAlone = !hasMetVoter;
        out.add(new PeerEffect.Dial(target.address()));
    }

    private void failed(DialTarget target, String reason, Retry retry) {
        target.onFailure(reason);
        target.failures++;
        out.add(new PeerReport.DialFailed(target.address(), target.peer.name(), target.failures, reason));
        scheduleRetry(target, retry);
    }

    /** Schedules the next dial of a target without a connection, or discards the target if it was learned. */
    private void scheduleRetry(DialTarget target, Retry retry) {
        if (!target.configured) {
            book.onFailure(target.address());
        }
        if (target.id.filter(connected).isPresent()) {
            target.state = State.CONNECTED;
        } else if (retry == Retry.STARTING) {
            target.unanswered++;
            waitFor(schedule.delayWhileStarting(target), target);
        } else if (retry == Retry.UNREACHABLE && isMember(target.id) && targets.isBestAddress(target)) {
            target.unanswered++;
            waitFor(schedule.delayWhileUnreachable(target, members.size()), target);
        } else if (!target.configured) {
            targets.remove(target.address());
        } else {
            Duration wait =
                    schedule.delay(target.address(), target.id, target.failures - target.unanswered)
                            .plus(penalty(target.address(), target.id));
            if (wait.isZero()) {
                enqueue(target);
            } else {
                waitFor(wait, target);
            }
        }
    }

    /** Returns the extra delay for a flapping peer. Voters are exempt, because the quorum may depend on them. */
    private Duration penalty(PeerAddress address, Optional<NodeId> peer) {
        return isMember(peer) ? Duration.ZERO : flaps.penalty(address, out.now());
    }

    private boolean isMember(Optional<NodeId> peer) {
        return peer.filter(members::contains).isPresent();
    }

    private boolean isSelf(ConfiguredPeer peer) {
        return peer.id().equals(Optional.of(local.id())) || local.listenAddress().equals(Optional.of(peer.address()));
    }
}
