package io.timecoin.node.shutdown;

import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.StopMessage;
import io.timecoin.node.wire.StopMessage.AskToStop;
import io.timecoin.node.wire.StopMessage.Goodbye;
import io.timecoin.node.wire.StopMessage.StopAnswer;
import io.timecoin.node.wire.StopMessage.StopWithdrawn;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Delays the shutdown of a masternode until the others can keep a quorum without it (consensus.md, Stopping). It is a
 * state machine without a clock or I/O. Every node runs one, because it also answers the requests of others.
 */
public final class ShutdownCoordinator {
    /** The lifetime of a request. A node never stops on the answers to an older one. */
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

    /**
     * The lifetime of a grant that is not released, so that a crashed holder does not block others. It is longer than
     * two requests, so that no earlier answer to another masternode is still in use when it expires.
     */
    static final Duration GRANT_TTL = Duration.ofSeconds(5);

    /** How long a stopped node is listed as gone. Longer than a request, which it may have answered with "stays". */
    static final Duration GOODBYE_TTL = Duration.ofSeconds(3);

    /** After waiting this long for a quorum without it, a masternode may stop between two blocks. */
    static final Duration QUORUM_WAIT = Duration.ofMinutes(5);

    /** Enough time for a masternode to restart before the next block. */
    public static final Duration BETWEEN_BLOCKS = Duration.ofMinutes(1);

    private static final Duration MIN_RETRY_DELAY = Duration.ofMillis(500);

    /** How long the next in line waits, so that the other voters have the goodbye before its request. */
    private static final Duration HANDOVER_DELAY = Duration.ofMillis(50);

    /**
     * The first in line has few competitors, so its jitter is that of this many voters for each request that has
     * failed.
     */
    private static final int COMPETITORS_PER_REQUEST = 4;

    /** The retry jitter per voter, so that concurrent requests do not collide repeatedly. */
    private static final Duration JITTER_PER_VOTER = Duration.ofMillis(150);

    private static final int JITTER_STEPS = 1024;

    private final PublicKey own;
    private final ShutdownGrant grant = new ShutdownGrant();
    private final SortedMap<PublicKey, PendingShutdown> waiting = new TreeMap<>();

    /** The masternodes after which this node has asked with the {@link #HANDOVER_DELAY}; each gets it once. */
    private final SortedSet<PublicKey> handedOver = new TreeSet<>();

    private final Step<ShutdownEffect> step = new Step<>();
    private Optional<ShutdownRequest> request = Optional.empty();
    private Optional<PendingShutdown> ownWait = Optional.empty();
    private boolean stopped;
    private boolean quorumWaitExpired;
    private long asked;

    /** Whether the retry that is armed follows a handover. */
    private boolean hasTurn;

    /** Creates the coordinator for a node's key, which need not be a masternode's. */
    public ShutdownCoordinator(PublicKey own) {
        this.own = own;
    }

    /** Handles one event at the given time and returns the effects to perform, in order. */
    public List<ShutdownEffect> step(ShutdownEvent event, PeerView peerView, Instant now) {
        step.begin(now);
        if (!stopped) {
            handle(event, peerView);
        }
        return step.end();
    }

    /** Returns the masternodes known to be waiting to shut down, including this one. */
    public Collection<PendingShutdown> waiting() {
        return Stream.concat(ownWait.stream(), waiting.values().stream()).toList();
    }

    private void handle(ShutdownEvent event, PeerView peerView) {
        switch (event) {
            case ShutdownEvent.Started() -> arm(new ShutdownTimer.EarlierGrantsExpired(), GRANT_TTL);
            case ShutdownEvent.Requested(Duration grace) -> onShutdownRequested(grace, peerView);
            case ShutdownEvent.Received(PublicKey from, StopMessage message) -> received(from, message, peerView);
            case ShutdownEvent.Disconnected(PublicKey peer) -> {
                leftLine(peer);
                request.ifPresent(open -> open.addGone(List.of(peer)));
                decide(peerView);
            }
            case ShutdownEvent.TimerFired(ShutdownTimer timer) -> timerFired(timer, peerView);
        }
    }

    private void onShutdownRequested(Duration grace, PeerView peerView) {
        if (!grace.isPositive()) {
            stop(ShutdownReason.NOW, peerView);
        } else if (ownWait.isEmpty()) {
            ownWait = Optional.of(new PendingShutdown(own, step.now(), 0));
            arm(new ShutdownTimer.GraceExpired(), grace);
            arm(new ShutdownTimer.QuorumWaitExpired(), QUORUM_WAIT);
            sendRequest(peerView);
        }
    }

    private void timerFired(ShutdownTimer timer, PeerView peerView) {
        switch (timer) {
            case ShutdownTimer.EarlierGrantsExpired() -> grant.enable();
            case ShutdownTimer.GrantExpired() -> grant.expire();
            case ShutdownTimer.GoodbyeExpired(PublicKey member) -> grant.goodbyeExpired(member);
            case ShutdownTimer.RequestExpired() -> {
                request.ifPresent(ShutdownRequest::expire);
                decide(peerView);
            }
            case ShutdownTimer.Retry() -> sendRequest(peerView);
            case ShutdownTimer.QuorumWaitExpired() -> quorumWaitExpired = true;
            case ShutdownTimer.GraceExpired() -> stop(ShutdownReason.OUT_OF_TIME, peerView);
        }
    }

    private void sendRequest(PeerView peerView) {
        if (!peerView.isNeeded() || !peerView.hasFaultTolerance()) {
            stop(ShutdownReason.NOT_NEEDED, peerView);
            return;
        }
        asked++;
        hasTurn = false;
        boolean ownYes = tryGrant(own, asked);
        int needed = needed(peerView);
        request = Optional.of(new ShutdownRequest(asked, needed, peerView, ownYes, step.now()));
        send(peerView, new AskToStop(asked, needed, ownWait.map(PendingShutdown::lacking).orElse(0)));
        arm(new ShutdownTimer.RequestExpired(), REQUEST_TIMEOUT);
        decide(peerView);
    }

    /** Returns how many voters must stay: a quorum, or one less after a long wait if a restart fits between blocks. */
    private int needed(PeerView peerView) {
        int quorum = peerView.members().quorum();
        boolean fitsBetween = peerView.untilNextBlock().compareTo(BETWEEN_BLOCKS) >= 0;
        return quorumWaitExpired && fitsBetween ? quorum - 1 : quorum;
    }

    private void decide(PeerView peerView) {
        request.map(open -> open.outcome(step.now(), peerView.members()))
                .ifPresent(outcome -> {
                    switch (outcome) {
                        case GRANTED -> stop(ShutdownReason.SPARED, peerView);
                        case REFUSED -> withdraw(peerView);
                        case OPEN -> {}
                    }
                });
    }

    private void withdraw(PeerView peerView) {
        ShutdownRequest refused = request.orElseThrow();
        request = Optional.empty();
        grant.release(own, refused.number());
        send(peerView, new StopWithdrawn(refused.number()));
        arm(new ShutdownTimer.Retry(), retryDelay(refused, peerView.members().size()));
        PendingShutdown before = ownWait.orElseThrow();
        ownWait = Optional.of(new PendingShutdown(own, before.since(), refused.lacking()));
        if (refused.number() == 1) {
            step.add(new ShutdownEffect.Wait(refused.lacking()));
        }
    }

    /**
     * Returns a retry delay that differs for each masternode and request, and grows with its place in line. Only one
     * request can succeed at a time, and each costs three messages for every voter. A request that expired may have met
     * overloaded voters, so even the first in line does not hurry after it.
     */
    private Duration retryDelay(ShutdownRequest refused, int members) {
        long number = refused.number();
        Bytes seed = Sha256.hash(own.bytes(), LittleEndian.u64(number)).bytes();
        long part = Long.remainderUnsigned(LittleEndian.readU64(seed, 0), JITTER_STEPS);
        boolean hasFewCompetitors = placeInLine() == 0 && !refused.isExpired();
        long competitors = hasFewCompetitors ? Math.min(members, COMPETITORS_PER_REQUEST * number) : members;
        return MIN_RETRY_DELAY.plus(
                JITTER_PER_VOTER
                        .multipliedBy(competitors)
                        .multipliedBy(part + (long) JITTER_STEPS * placeInLine())
                        .dividedBy(JITTER_STEPS));
    }

    /** Waiting masternodes line up by key; the first has place 0. */
    private int placeInLine() {
        return waiting.headMap(own).size();
    }

    /**
     * Removes a masternode from the line, and retries soon if this node is now the first. A faulty one that leaves
     * again and again can neither cause a flood of requests nor postpone the next.
     */
    private void leftLine(PublicKey member) {
        boolean wasAhead = waiting.remove(member) != null && member.compareTo(own) < 0;
        boolean awaitsTurn = ownWait.isPresent() && request.isEmpty() && !hasTurn;
        if (wasAhead && placeInLine() == 0 && awaitsTurn) {
            hasTurn = true;
            arm(new ShutdownTimer.Retry(), handedOver.add(member) ? HANDOVER_DELAY : MIN_RETRY_DELAY);
        }
    }

    private void stop(ShutdownReason reason, PeerView peerView) {
        stopped = true;
        request = Optional.empty();
        send(peerView, new Goodbye());
        step.add(new ShutdownEffect.Stop(reason));
    }

    private void received(PublicKey from, StopMessage message, PeerView peerView) {
        if (!peerView.members().contains(from)) {
            return;
        }
        switch (message) {
            case AskToStop ask -> {
                waiting.merge(
                        from,
                        new PendingShutdown(from, step.now(), ask.lacking()),
                        (before, after) -> new PendingShutdown(from, before.since(), after.lacking()));
                step.add(new ShutdownEffect.Send(List.of(from), answer(from, ask, peerView)));
            }
            case StopAnswer answer -> {
                request.ifPresent(open -> open.answered(from, answer));
                decide(peerView);
            }
            case StopWithdrawn(long number) -> grant.release(from, number);
            case Goodbye() -> {
                leftLine(from);
                grant.saidGoodbye(from);
                request.ifPresent(open -> open.addGone(List.of(from)));
                arm(new ShutdownTimer.GoodbyeExpired(from), GOODBYE_TTL);
                decide(peerView);
            }
        }
    }

    private StopAnswer answer(PublicKey from, AskToStop ask, PeerView peerView) {
        List<PublicKey> gone = grant.gone().stream().filter(member -> !member.equals(from)).toList();
        long others =
                peerView.asked().stream().filter(member -> !member.equals(from) && !gone.contains(member)).count();
        boolean stays = peerView.takesPart() && others + 1 >= ask.staying();
        return new StopAnswer(ask.number(), tryGrant(from, ask.number()), stays, gone);
    }

    private boolean tryGrant(PublicKey member, long number) {
        boolean agrees = grant.tryGrant(member, number);
        if (agrees) {
            arm(new ShutdownTimer.GrantExpired(), GRANT_TTL);
        }
        return agrees;
    }

    private void send(PeerView peerView, StopMessage message) {
        if (!peerView.asked().isEmpty()) {
            step.add(new ShutdownEffect.Send(peerView.asked(), message));
        }
    }

    private void arm(ShutdownTimer timer, Duration after) {
        step.add(new ShutdownEffect.Arm(timer, after));
    }
}
