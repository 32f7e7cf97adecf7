package io.timecoin.tools.simulation;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.core.Act;
import io.timecoin.node.core.NodeCore;
import io.timecoin.node.core.NodeEffect;
import io.timecoin.node.core.NodeEvent;
import io.timecoin.node.core.NodeReport;
import io.timecoin.node.core.NodeSettings;
import io.timecoin.node.core.NodeTimer;
import io.timecoin.node.core.Write;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.peers.ConfiguredPeer;
import io.timecoin.node.peers.ConnectionId;
import io.timecoin.node.peers.PeerEvent;
import io.timecoin.node.recovery.RecoveryAnswer;
import io.timecoin.node.recovery.RecoveryRequest;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.stopping.StopReason;
import io.timecoin.node.wire.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** One node: its core while its process runs, its disk always, and what is wrong with it. */
final class VirtualNode {
    private record PlannedCrash(long afterWrites, CrashMoment moment) {}

    private static final Duration STOP_GRACE = Duration.ofMinutes(10);

    private final VirtualNetwork network;
    private final Genesis genesis;
    private final Signer signer;
    private final SignatureVerifier verifier;
    private final VirtualSetup setup = new VirtualSetup();
    private final VirtualCpu cpu = new VirtualCpu();
    private PeerAddress address;

    private VirtualDisk disk;
    private Duration diskDelay = Duration.ZERO;
    private Duration clockSkew = Duration.ZERO;

    /** Each turns a message for a connection into those that are sent instead. */
    private final List<BiFunction<Message, ConnectionId, List<Message>>> lies = new ArrayList<>();

    private Optional<ProgramFault> defect = Optional.empty();
    private Consumer<StopReason> whenStopped = _ -> {};
    private boolean apart;
    private boolean diskLies;
    private Optional<PlannedCrash> plannedCrash = Optional.empty();

    private final Map<NodeTimer, Long> timers = new HashMap<>();
    private final Deque<NodeEvent> inbox = new ArrayDeque<>();
    private final Deque<NodeEvent> dueTimers = new ArrayDeque<>();
    private Optional<NodeCore> core = Optional.empty();
    private Optional<RecoveryAnswer> answer = Optional.empty();
    private boolean busy;
    private boolean tookTimer;
    private int life;
    private long timersArmed;
    private long writes;

    VirtualNode(
            VirtualNetwork network,
            Genesis genesis,
            Signer signer,
            SignatureVerifier verifier,
            PeerAddress address) {
        this.network = network;
        this.genesis = genesis;
        this.signer = signer;
        this.verifier = verifier;
        this.address = address;
        this.disk = new VirtualDisk(genesis);
    }

    PeerAddress address() {
        return address;
    }

    Signer signer() {
        return signer;
    }

    NodeId id() {
        return NodeId.of(signer.publicKey());
    }

    VirtualDisk disk() {
        return disk;
    }

    long height() {
        return disk.height();
    }

    boolean isUp() {
        return core.isPresent();
    }

    /** Counts the starts of its process: what belonged to an earlier one is without effect. */
    int life() {
        return life;
    }

    /** Batches written by all its processes. */
    long writes() {
        return writes;
    }

    /** What the clock of its machine shows. */
    Instant clock() {
        return network.now().plus(clockSkew);
    }

    NodeStatus status() {
        return core.orElseThrow().status(clock());
    }

    Optional<CertifiedBlock> block(long height) {
        return core.orElseThrow().block(height);
    }

    /** Its clock is wrong by so much. */
    void skewClock(Duration skew) {
        clockSkew = skew;
    }

    /** A synced write takes so long, and the node does nothing else meanwhile. */
    void slowDisk(Duration delay) {
        diskDelay = delay;
    }

    VirtualCpu cpu() {
        return cpu;
    }

    /** An estimate of what its running process holds. */
    long heapBytes() {
        return HeapEstimate.bytesOf(core.orElseThrow());
    }

    VirtualSetup setup() {
        return setup;
    }

    /** It is reached at this address alone; its platform tells it so. */
    void moveTo(PeerAddress next) {
        address = next;
        take(
                new NodeEvent.Peers(
                        new PeerEvent.Advertised(
                                List.of(new ConfiguredPeer(Optional.of(id()), next, "")))));
    }

    /** Its owner adds the masternode to the list of endorsements, which needs no restart. */
    void endorse(VirtualNode masternode) {
        setup.endorse(masternode.id());
        take(new NodeEvent.Endorsed(setup.endorsed()));
    }

    /** Its entry in the peer list of another node. */
    ConfiguredPeer asPeer() {
        return new ConfiguredPeer(Optional.of(id()), address, address.host());
    }

    /** Nobody expects it to go with the others. */
    void standApart() {
        apart = true;
    }

    /** Its disk says of records that they are synced when they are not: a crash loses the last one. */
    void distrustDisk() {
        diskLies = true;
    }

    /** Its owner lies from now on. */
    void corrupt(ByzantineMember liar) {
        lies.add(liar::insteadOf);
    }

    void corrupt(ByzantineApprover liar) {
        lies.add((message, _) -> liar.insteadOf(message));
    }

    boolean isByzantine() {
        return !lies.isEmpty();
    }

    /** Its process will die at this moment of the write after so many others. */
    void crashAt(long afterWrites, CrashMoment moment) {
        plannedCrash = Optional.of(new PlannedCrash(writes + afterWrites, moment));
    }

    /** Whether its process runs and nothing slows it down or misleads it. */
    boolean isWell() {
        return isUp()
                && !apart
                && plannedCrash.isEmpty()
                && !cpu.isSlow()
                && diskDelay.isZero()
                && clockSkew.isZero();
    }

    /** Its owner tells it to stop, and has time. */
    void tellToStop(Consumer<StopReason> stopped) {
        whenStopped = stopped;
        take(new NodeEvent.ToldToStop(STOP_GRACE));
    }

    /** Its program has this mistake. */
    void plant(ProgramFault mistake) {
        defect = Optional.of(mistake);
    }

    /** Another program takes the place of its own, with this mistake or none. */
    void runProgram(Optional<ProgramFault> mistake) {
        defect = mistake;
    }

    /** It will not die as planned. */
    void spare() {
        plannedCrash = Optional.empty();
    }

    /** Everything stored is gone, but for the key. */
    void loseDisk() {
        disk = new VirtualDisk(genesis);
    }

    void start(List<ConfiguredPeer> peers) {
        life++;
        NodeSettings settings = setup.settings(genesis, signer, address, clock());
        core = Optional.of(new NodeCore(settings, setup.verifier(verifier, cpu), disk.load()));
        network.observer().started(this);
        take(new NodeEvent.Started());
        take(new NodeEvent.Endorsed(setup.endorsed()));
        take(new NodeEvent.Peers(new PeerEvent.PeersConfigured(peers)));
    }

    /** The process dies; its timers and what it was about to write go with it. */
    void crash() {
        life++;
        if (diskLies) {
            disk.loseLastRecord();
        }
        core = Optional.empty();
        busy = false;
        timers.clear();
        inbox.clear();
        dueTimers.clear();
        network.links().cut(this);
    }

    /** Its owner asks for a step of a recovery; its disk must not be slow. */
    RecoveryAnswer ask(RecoveryRequest request) {
        answer = Optional.empty();
        take(new NodeEvent.RecoveryRequested(0, request));
        return answer.orElseThrow();
    }

    void take(NodeEvent event) {
        if (isUp()) {
            // As in the event loop, a timeout overtakes the messages that would have prevented it.
            (event instanceof NodeEvent.TimerFired && cpu.isLimited() ? dueTimers : inbox)
                    .add(event);
            work();
        }
    }

    private void work() {
        while (isUp() && !busy && !(dueTimers.isEmpty() && inbox.isEmpty())) {
            NodeEvent event = nextEvent();
            network.observer().taking(this, event);
            perform(core.orElseThrow().step(event, clock()));
        }
    }

    /** Timers go first, but never twice in a row: a tick of the event loop takes at least one event. */
    private NodeEvent nextEvent() {
        tookTimer = !dueTimers.isEmpty() && (!tookTimer || inbox.isEmpty());
        return (tookTimer ? dueTimers : inbox).remove();
    }

    /** The effects follow when the CPU and the disk are done; the inbox waits meanwhile. */
    private void perform(List<NodeEffect> effects) {
        boolean stores = !NodeEffect.writes(effects).isEmpty();
        Runnable done = stores ? () -> write(effects) : () -> effects.forEach(this::perform);
        Duration delay = cpu.onStep(effects).plus(stores ? diskDelay : Duration.ZERO);
        if (delay.isZero()) {
            done.run();
            return;
        }
        busy = true;
        int worker = life;
        network.after(
                delay,
                () -> {
                    if (life == worker) {
                        busy = false;
                        done.run();
                        work();
                    }
                });
    }

    private void write(List<NodeEffect> effects) {
        Optional<CrashMoment> crash =
                plannedCrash
                        .filter(planned -> planned.afterWrites() <= writes)
                        .map(PlannedCrash::moment);
        writes++;
        List<NodeEffect> done = crash.map(now -> now.survivors(effects)).orElse(effects);
        disk.write(NodeEffect.writes(done));
        done.forEach(this::perform);
        if (crash.isPresent()) {
            plannedCrash = Optional.empty();
            crash();
        }
    }

    private void perform(NodeEffect effect) {
        network.observer().performed(this, effect);
        switch (effect) {
            case Write _, Act.Answer _, Act.Notify _, NodeReport _, NodeEffect.Restart _ -> {}

            case Act.Send(List<ConnectionId> to, Message message) -> send(to, message);
            case Act.RecoveryAnswered(_, RecoveryAnswer given) -> answer = Optional.of(given);
            case Act.Dial(PeerAddress to) -> network.dial(this, to);
            case Act.Encrypt _ ->
                    throw new AssertionError(
                            "virtual links are in the clear, and nobody offers more");
            case Act.HandshakeDone _ -> {}
            case Act.Close(ConnectionId connection, var reason, String detail) ->
                    network.links().close(connection, reason + ": " + detail);
            case NodeEffect.Arm(NodeTimer timer, Duration delay) -> arm(timer, delay);
            case NodeEffect.Stop(StopReason reason) -> stop(reason);
        }
    }

    /** The process ends when all effects of this moment have been performed. */
    private void stop(StopReason reason) {
        int stopping = life;
        network.after(
                Duration.ZERO,
                () -> {
                    if (life == stopping) {
                        crash();
                        whenStopped.accept(reason);
                    }
                });
    }

    private void send(List<ConnectionId> to, Message intended) {
        Optional<Message> sent =
                defect.map(mistake -> mistake.insteadOf(intended)).orElse(Optional.of(intended));
        sent.ifPresent(message -> sendAll(to, message));
    }

    private void sendAll(List<ConnectionId> to, Message message) {
        for (ConnectionId connection : to) {
            List<Message> said = List.of(message);
            for (var lie : lies) {
                said = said.stream().flatMap(one -> lie.apply(one, connection).stream()).toList();
            }
            said.forEach(one -> network.links().send(this, connection, one));
        }
    }

    private void arm(NodeTimer timer, Duration delay) {
        long number = timersArmed++;
        timers.put(timer, number);
        network.after(
                delay,
                () -> {
                    if (timers.remove(timer, number)) {
                        take(new NodeEvent.TimerFired(timer));
                    }
                });
    }

    @Override
    public String toString() {
        return address.host();
    }
}
