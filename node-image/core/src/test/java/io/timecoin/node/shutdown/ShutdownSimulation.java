package io.timecoin.node.shutdown;

import static io.timecoin.node.simulation.Violation.require;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.simulated.StubSignatures;
import io.timecoin.node.simulation.OrderedLink;
import io.timecoin.node.simulation.Timers;
import io.timecoin.node.simulation.VirtualClock;
import io.timecoin.node.wire.StopMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Simulates the shutdown coordinators of independently owned masternodes. Links are ordered but may stall for many
 * seconds, and a node that stops or crashes is restarted.
 */
final class ShutdownSimulation {
    private static final Instant START = Instant.parse("2026-12-01T00:00:00Z");
    private static final Duration UNTIL_NEXT_BLOCK = Duration.ofSeconds(8);

    /** A crash this recent, in milliseconds, cannot be reflected in the answers yet. */
    private static final long A_MOMENT = 3_000;

    private static final int LONGEST_STUCK = 12_000;
    private static final int LONGEST_STOP = 1_500;

    private static final Duration RELEASED_MIN_RETRY_DELAY = Duration.ofMillis(500);

    /** In milliseconds. */
    private static final int RELEASED_JITTER_PER_VOTER = 150;

    /** One masternode: its state machine while the process runs, and its view of the others. */
    private static final class Node {
        final PublicKey key;
        final Timers<ShutdownTimer> timers;
        final Map<Node, OrderedLink> links = new HashMap<>();
        final TreeSet<PublicKey> connected = new TreeSet<>();
        Optional<ShutdownCoordinator> machine = Optional.empty();
        boolean told;
        int life;
        long agreedAt = Long.MIN_VALUE / 2;
        int agreedInLife;
        long diedAt = Long.MIN_VALUE / 2;

        Node(PublicKey key, VirtualClock clock) {
            this.key = key;
            this.timers = new Timers<>(clock);
        }
    }

    private final VirtualClock clock = new VirtualClock(START);
    private final List<Node> nodes = new ArrayList<>();
    private final MemberSet members;
    private final Random random;
    private final ShutdownDefect defect;
    private boolean quiet;

    ShutdownSimulation(long seed, ShutdownDefect defect) {
        this.random = new Random(seed);
        this.defect = defect;
        StubSignatures keys = new StubSignatures();
        for (int i = random.nextInt(4, 9); i > 0; i--) {
            nodes.add(new Node(keys.signer("masternode " + i).publicKey(), clock));
        }
        members =
                new MemberSet(
                        nodes.stream()
                                .map(node -> new Member(node.key, MasternodeTier.FREE, "address", "name"))
                                .toList());
    }

    /** Requests shutdowns at random amid stalled links and crashes, then on all nodes at once. */
    void run() {
        nodes.forEach(this::start);
        runFor(ShutdownCoordinator.GRANT_TTL.toMillis() + 1);
        for (int i = 0; i < 60; i++) {
            Node node = nodes.get(random.nextInt(nodes.size()));
            if (random.nextInt(4) == 0) {
                end(node, true);
            } else {
                tell(node);
            }
            runFor(random.nextInt(1_000));
        }
        quiet = true;
        runFor(60_000);
        nodes.forEach(this::tell);
        runFor(25_000);
        require(nodes.stream().noneMatch(node -> node.told), "a masternode still waits to stop");
    }

    private void runFor(long millis) {
        clock.run(Duration.ofMillis(millis));
    }

    private long millis() {
        return clock.now().toEpochMilli();
    }

    private void start(Node node) {
        node.life++;
        node.machine = Optional.of(new ShutdownCoordinator(node.key));
        step(node, new ShutdownEvent.Started());
        for (Node other : nodes) {
            if (other != node && other.machine.isPresent()) {
                node.connected.add(other.key);
                other.connected.add(node.key);
            }
        }
    }

    private void tell(Node node) {
        if (node.machine.isPresent() && !node.told) {
            node.told = true;
            step(node, new ShutdownEvent.Requested(Duration.ofHours(1)));
        }
    }

    /** Ends the process. The others notice once all its messages have arrived. */
    private void end(Node node, boolean dies) {
        if (node.machine.isEmpty()) {
            return;
        }
        node.machine = Optional.empty();
        node.told = false;
        node.timers.clear();
        node.connected.clear();
        node.diedAt = dies ? millis() : node.diedAt;
        int life = node.life;
        for (Node other : nodes) {
            if (other != node) {
                deliver(
                        node,
                        other,
                        () -> {
                            if (node.life == life) {
                                other.connected.remove(node.key);
                            }
                            step(other, new ShutdownEvent.Disconnected(node.key));
                        });
            }
        }
        clock.after(Duration.ofMillis(random.nextInt(LONGEST_STOP)), () -> start(node));
    }

    private void deliver(Node from, Node to, Runnable arrival) {
        boolean stuck = !quiet && random.nextInt(12) == 0;
        int latency = stuck ? random.nextInt(LONGEST_STUCK) : random.nextInt(1, 100);
        OrderedLink link = from.links.computeIfAbsent(to, _ -> new OrderedLink(clock));
        int life = to.life;
        link.send(
                Duration.ofMillis(latency),
                () -> {
                    if (to.life == life && to.machine.isPresent()) {
                        arrival.run();
                    }
                });
    }

    private void step(Node node, ShutdownEvent event) {
        node.machine
                .map(machine -> machine.step(event, around(node), defect.insteadOf(clock.now())))
                .ifPresent(effects -> effects.forEach(effect -> perform(node, effect)));
    }

    private PeerView around(Node node) {
        return new PeerView(members, true, true, node.connected, UNTIL_NEXT_BLOCK);
    }

    private void perform(Node node, ShutdownEffect effect) {
        switch (effect) {
            case ShutdownEffect.Send(List<PublicKey> to, StopMessage intended) ->
                    defect.insteadOf(intended).ifPresent(message -> send(node, to, message));
            case ShutdownEffect.Arm(ShutdownTimer timer, Duration after) ->
                    node.timers.arm(
                            timer,
                            defect.insteadOf(timer, inReleaseOf(node, timer, after)),
                            () -> step(node, new ShutdownEvent.TimerFired(timer)));
            case ShutdownEffect.Wait _ -> {}
            case ShutdownEffect.Stop _ -> {
                end(node, false);
                check(node);
            }
        }
    }

    /**
     * Every third node retries as release 1.2.0 does: half a second after a goodbye, and else with the jitter of all
     * voters.
     */
    private Duration inReleaseOf(Node node, ShutdownTimer timer, Duration after) {
        if (!(timer instanceof ShutdownTimer.Retry) || nodes.indexOf(node) % 3 != 0) {
            return after;
        }
        boolean followsGoodbye = after.compareTo(RELEASED_MIN_RETRY_DELAY) <= 0;
        if (followsGoodbye) {
            return RELEASED_MIN_RETRY_DELAY;
        }
        long placeInLine =
                node.machine.orElseThrow().waiting().stream()
                        .filter(waiting -> waiting.member().compareTo(node.key) < 0)
                        .count();
        int jitter = RELEASED_JITTER_PER_VOTER * nodes.size();
        return RELEASED_MIN_RETRY_DELAY.plusMillis(jitter * placeInLine + random.nextInt(jitter));
    }

    private void send(Node from, List<PublicKey> to, StopMessage message) {
        if (message instanceof StopMessage.StopAnswer answer && answer.agrees()) {
            checkYes(from);
        }
        Stream<Node> receivers = nodes.stream().filter(node -> to.contains(node.key));
        receivers.forEach(
                other -> deliver(from, other, () -> step(other, new ShutdownEvent.Received(from.key, message))));
    }

    /** A new process cannot know which grants its predecessor has given. */
    private void checkYes(Node giver) {
        require(
                giver.agreedInLife == giver.life
                        || millis() - giver.agreedAt >= ShutdownCoordinator.REQUEST_TIMEOUT.toMillis(),
                "a shutdown is granted while a grant from before the restart may be in use");
        giver.agreedAt = millis();
        giver.agreedInLife = giver.life;
    }

    /** A shutdown must leave a quorum, not counting very recent crashes. */
    private void check(Node gone) {
        long others =
                nodes.stream()
                        .filter(node -> node != gone)
                        .filter(node -> node.machine.isPresent() || node.diedAt >= millis() - A_MOMENT)
                        .count();
        require(others >= members.quorum(), others + " remain for a quorum of " + members.quorum());
    }
}
