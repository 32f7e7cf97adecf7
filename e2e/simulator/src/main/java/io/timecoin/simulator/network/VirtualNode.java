package io.timecoin.simulator.network;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.core.NodeCore;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.event.NodeTimer;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.core.state.NodeSettings;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.recovery.RecoveryAnswer;
import io.timecoin.node.recovery.RecoveryRequest;
import io.timecoin.node.shutdown.ShutdownReason;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.wire.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Simulates a node: the real core while its process runs, a persistent disk, and any injected faults. */
public final class VirtualNode implements Endpoint {
    private record PlannedCrash(long afterWrites, CrashPoint moment) {}

    private static final Duration STOP_GRACE = Duration.ofMinutes(10);

    private final VirtualNetwork network;
    private final Signer signer;
    private final VirtualNodeConfig config = new VirtualNodeConfig();
    private final VirtualCpu cpu = new VirtualCpu();
    private PeerAddress address;

    private VirtualDisk disk;
    private Duration diskDelay = Duration.ZERO;
    private Duration clockSkew = Duration.ZERO;

    /** Each turns a message for a connection into those that are sent instead. */
    private final List<BiFunction<Message, ConnectionId, List<Message>>> lies = new ArrayList<>();

    private Optional<SoftwareFault> defect = Optional.empty();
    private Consumer<ShutdownReason> whenStopped = _ -> {};
    private boolean apart;
    private boolean diskLies;
    private Optional<PlannedCrash> plannedCrash = Optional.empty();

    private final Map<NodeTimer, Long> timers = new HashMap<>();
    private final VirtualInbox inbox = new VirtualInbox();
    private Optional<NodeCore> core = Optional.empty();
    private Optional<RecoveryAnswer> answer = Optional.empty();
    private boolean busy;
    private int incarnation;
    private long timersArmed;
    private long writes;

    VirtualNode(VirtualNetwork network, Signer signer, PeerAddress address) {
        this.network = network;
        this.signer = signer;
        this.address = address;
        this.disk = new VirtualDisk(network.genesis());
    }

    @Override
    public PeerAddress address() {
        return address;
    }

    public Signer signer() {
        return signer;
    }

    public NodeId id() {
        return NodeId.of(signer.publicKey());
    }

    public VirtualDisk disk() {
        return disk;
    }

    public long height() {
        return disk.height();
    }

    @Override
    public boolean isUp() {
        return core.isPresent();
    }

    /** Returns a counter of starts and crashes, which invalidates the actions of earlier processes. */
    @Override
    public int incarnation() {
        return incarnation;
    }

    /** Returns the node's local time, including its skew. */
    public Instant clock() {
        return network.now().plus(clockSkew);
    }

    public NodeStatus status() {
        return core.orElseThrow().status(clock());
    }

    public Optional<CertifiedBlock> block(long height) {
        return core.orElseThrow().block(height);
    }

    /** Sets the node's clock offset. */
    public void skewClock(Duration skew) {
        clockSkew = skew;
    }

    /** Sets the latency of a synced write, during which the node does nothing else. */
    public void slowDisk(Duration delay) {
        diskDelay = delay;
    }

    public VirtualCpu cpu() {
        return cpu;
    }

    /** Estimates the heap usage of the running process. */
    public long heapBytes() {
        return HeapEstimate.bytesOf(core.orElseThrow());
    }

    public VirtualNodeConfig config() {
        return config;
    }

    /** Changes the node's only address and notifies it, as its platform would. */
    public void moveTo(PeerAddress next) {
        address = next;
        deliver(
                new NodeEvent.Peers(
                        new PeerEvent.Advertised(
                                List.of(new ConfiguredPeer(Optional.of(id()), next, "")))));
    }

    /** Adds a masternode to this node's endorsements, which needs no restart. */
    public void endorse(VirtualNode masternode) {
        config.endorse(masternode.id());
        deliver(new NodeEvent.Endorsed(config.endorsed()));
    }

    /** Returns this node's entry for another node's peer list. */
    public ConfiguredPeer asPeer() {
        return new ConfiguredPeer(Optional.of(id()), address, address.host());
    }

    /** Exempts the node from the expectation that it keeps up with the others. */
    public void exemptFromLiveness() {
        apart = true;
    }

    /** Makes the disk acknowledge unsynced writes, so that a crash loses the last consensus record. */
    void fakeDiskSync() {
        diskLies = true;
    }

    /** Makes the node Byzantine. */
    public void corrupt(ByzantineVoter liar) {
        lies.add(liar::tamper);
    }

    public void corrupt(ByzantineApprover liar) {
        lies.add((message, _) -> liar.tamper(message));
    }

    public boolean isByzantine() {
        return !lies.isEmpty();
    }

    /** Schedules a crash at this point of the write that follows {@code afterWrites} more writes. */
    public void crashAt(long afterWrites, CrashPoint moment) {
        plannedCrash = Optional.of(new PlannedCrash(writes + afterWrites, moment));
    }

    /** Whether the process is running without injected slowness, skew, exemption or a planned crash. */
    boolean isHealthy() {
        return isUp()
                && !apart
                && plannedCrash.isEmpty()
                && !cpu.isSlow()
                && diskDelay.isZero()
                && clockSkew.isZero();
    }

    /** Requests a graceful shutdown with a long grace period. */
    public void requestShutdown(Consumer<ShutdownReason> stopped) {
        whenStopped = stopped;
        deliver(new NodeEvent.ShutdownRequested(STOP_GRACE));
    }

    /** Injects a software defect. */
    public void injectFault(SoftwareFault mistake) {
        defect = Optional.of(mistake);
    }

    /** Replaces the node's software with a build that has this defect, or none. */
    public void replaceSoftware(Optional<SoftwareFault> mistake) {
        defect = mistake;
    }

    /** Cancels a planned crash. */
    public void cancelCrash() {
        plannedCrash = Optional.empty();
    }

    /** Erases everything stored, except the key. */
    public void loseDisk() {
        disk = new VirtualDisk(network.genesis());
    }

    public void start(List<ConfiguredPeer> peers) {
        incarnation++;
        NodeSettings settings = config.settings(network.genesis(), signer, address, clock());
        SignatureVerifier verifier = config.verifier(network.keys(), cpu);
        core = Optional.of(new NodeCore(settings, verifier, disk.load()));
        network.observer().started(this);
        deliver(new NodeEvent.Started());
        deliver(new NodeEvent.Endorsed(config.endorsed()));
        deliver(new NodeEvent.Peers(new PeerEvent.PeersConfigured(peers)));
    }

    /** Crashes the process, discarding its timers and pending writes. */
    public void crash() {
        incarnation++;
        if (diskLies) {
            disk.loseLastRecord();
        }
        core = Optional.empty();
        busy = false;
        cpu.dropWork();
        timers.clear();
        inbox.clear();
        network.links().disconnect(this);
    }

    /** Requests a recovery step and returns the answer; the disk must not be slow. */
    public RecoveryAnswer requestRecovery(RecoveryRequest request) {
        answer = Optional.empty();
        deliver(new NodeEvent.RecoveryRequested(0, request));
        return answer.orElseThrow();
    }

    @Override
    public void deliver(NodeEvent event) {
        if (isUp()) {
            inbox.add(event, cpu.isLimited());
            processEvents();
        }
    }

    /** Runs the action after the delay, unless the current process has ended by then. */
    void afterUnlessCrashed(Duration delay, Runnable action) {
        int current = incarnation;
        network.after(
                delay,
                () -> {
                    if (incarnation == current) {
                        action.run();
                    }
                });
    }

    private void processEvents() {
        while (isUp() && !busy && !inbox.isEmpty()) {
            NodeEvent event = inbox.take();
            network.observer().beforeEvent(this, event);
            List<NodeEffect> effects = core.orElseThrow().step(event, clock());
            cpu.onStep(effects);
            perform(effects);
        }
    }

    /** Performs the effects after the CPU and disk delays; the inbox waits meanwhile. */
    private void perform(List<NodeEffect> effects) {
        Duration computing = cpu.runSlice();
        if (cpu.hasWorkLeft()) {
            afterBusy(computing, () -> perform(effects));
            return;
        }
        boolean stores = !NodeEffect.writes(effects).isEmpty();
        Runnable done = stores ? () -> write(effects) : () -> effects.forEach(this::perform);
        afterBusy(computing.plus(stores ? diskDelay : Duration.ZERO), done);
    }

    private void afterBusy(Duration delay, Runnable done) {
        if (delay.isZero()) {
            done.run();
            return;
        }
        busy = true;
        afterUnlessCrashed(
                delay,
                () -> {
                    busy = false;
                    done.run();
                    processEvents();
                });
    }

    private void write(List<NodeEffect> effects) {
        Optional<CrashPoint> crash =
                plannedCrash
                        .filter(planned -> planned.afterWrites() <= writes)
                        .map(PlannedCrash::moment);
        writes++;
        List<NodeEffect> done = crash.map(now -> now.survivingEffects(effects)).orElse(effects);
        disk.write(NodeEffect.writes(done));
        core.ifPresent(NodeCore::written);
        done.forEach(this::perform);
        if (crash.isPresent()) {
            plannedCrash = Optional.empty();
            crash();
        }
    }

    private void perform(NodeEffect effect) {
        network.observer().performed(this, effect);
        switch (effect) {
            case Write _,
                    NodeAction.Answer _,
                    NodeAction.Notify _,
                    NodeReport _,
                    NodeEffect.Restart _ -> {}

            case NodeAction.Send(List<ConnectionId> to, Message message) -> send(to, message);
            case NodeAction.RecoveryAnswered(_, RecoveryAnswer given) ->
                    answer = Optional.of(given);
            case NodeAction.PrepareCommit(var block, var changes) ->
                    afterUnlessCrashed(
                            cpu.timeToEncode(changes.size()),
                            () -> deliver(new NodeEvent.CommitPrepared(block.height())));
            case NodeAction.Dial(PeerAddress to) -> network.dial(this, to);
            case NodeAction.Encrypt _ ->
                    throw new AssertionError("virtual links do not support encryption");
            case NodeAction.HandshakeDone done ->
                    network.links().handshakeDone(done.connection(), done.encoding());
            case NodeAction.Close close -> network.links().close(close.connection());
            case NodeEffect.Arm(NodeTimer timer, Duration delay) -> arm(timer, delay);
            case NodeEffect.Stop(ShutdownReason reason) -> stop(reason);
        }
    }

    /** Ends the process after all effects of the current instant have been performed. */
    private void stop(ShutdownReason reason) {
        afterUnlessCrashed(
                Duration.ZERO,
                () -> {
                    network.links().shutDown(this);
                    crash();
                    whenStopped.accept(reason);
                });
    }

    private void send(List<ConnectionId> to, Message intended) {
        Optional<Message> sent =
                defect.map(mistake -> mistake.tamper(intended)).orElse(Optional.of(intended));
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
                        deliver(new NodeEvent.TimerFired(timer));
                    }
                });
    }

    @Override
    public String toString() {
        return address.host();
    }
}
