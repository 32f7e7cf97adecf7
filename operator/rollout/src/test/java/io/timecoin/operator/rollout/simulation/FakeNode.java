package io.timecoin.operator.rollout.simulation;

import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.node.status.DiskSpace;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.StartStep;
import io.timecoin.node.status.VoterAbstention;
import io.timecoin.operator.rollout.network.ContainerState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** One masternode of a {@link FakeNetwork}: a process that restarts in virtual time. */
final class FakeNode {
    static final Duration START_TIME = Duration.ofMillis(1_200);

    /** Long enough for several reconciles to find no container. */
    private static final Duration POD_START_TIME = Duration.ofSeconds(7);

    static final Duration BACK_OFF = Duration.ofSeconds(2);

    final String name;
    final String pool;
    final Tier tier;
    final Optional<String> zone;
    String nodeId;
    Set<String> alike = Set.of();
    String assigned = "";
    String running = "";
    String version = "";
    String commit = "";
    Optional<String> digest = Optional.empty();
    Behaviour behaviour = Behaviour.GOOD;
    Instant startedAt = Instant.EPOCH;
    Instant upAt = Instant.MAX;
    int instances;
    int restarts;
    boolean stopped = true;
    ContainerState.Stopped stop = new ContainerState.Stopped("stopped");
    boolean hibernated;
    boolean hidden;
    boolean imageMissing;
    boolean hostBroken;
    boolean restartWanted;
    int restartRequests;
    boolean needed;
    boolean waitsToStop;
    long height;
    long heightAtStart;
    long lastSigned;
    long missedSlots;
    Optional<DiskSpace> disk = Optional.empty();
    Optional<NodeStatus.Rules> rules = Optional.empty();

    /** Whether an unknown peer fails a handshake with it every second. */
    boolean isScanned;

    /** Whether it has no container while it starts, as a Pod that is replaced. */
    boolean isPod;

    /** Whether something other than its platform has stopped it since its last assignment. */
    boolean wasDisturbed;

    /** When its peers last had a connection to it. */
    Instant heardAt = Instant.EPOCH;

    /** The IDs of the revisions on which this node alone crashes. */
    Predicate<String> crashesOn = _ -> false;

    /** The IDs of the revisions on which this node alone finds no host. */
    Predicate<String> unschedulableOn = _ -> false;

    /** Whether one of these two is set. */
    boolean isAiling;

    boolean unschedulable;
    boolean proposes = true;

    /** How many of the next blocks do without its vote, if they can. */
    int lateVotes;

    /** How many blocks do so after each that it signs. */
    int distance;

    /** Whether it signs no block after its first. */
    boolean signsOnce;

    /** Whether it takes its store for a lost one, whatever the height. */
    boolean abstains;

    /** Whether it votes for no real payment. */
    boolean ignoresPayments;

    boolean refusesClients;
    FakePayments.Sight payments = new FakePayments.Sight();

    /** What its process read at its start, outside its template, has done to it. */
    Optional<Behaviour> spoiled = Optional.empty();

    /** The last height that was decided on its proposal. */
    long lastLed;

    /** How long after each start it works, before it turns to {@link #lateFault}. */
    Duration worksFor = Duration.ZERO;

    Optional<Behaviour> lateFault = Optional.empty();

    /** Whether requests for a block fail without a sign in its status, as with a wrong token. */
    boolean refusesBlockRequests;

    /** The height for which it has accepted a request. */
    long openedHeight;

    /** Whether its last restart followed a crash, and not a reboot. */
    boolean hasCrashed;

    /** The height from which it approves payments again. */
    long abstainsUntil;

    /** Present from the loss of its disk until a closing block has ended its silence. */
    Optional<VoterAbstention> lostDisk = Optional.empty();

    /** How many rebuilds it has begun. */
    int rebuilds;

    Duration syncTime = Duration.ZERO;
    Duration nextRebuild = Duration.ZERO;

    /** Whether its rebuild reports the same progress forever. */
    boolean rebuildIsStuck;

    private Instant syncedAt = Instant.MIN;
    private Duration rebuildLength = Duration.ZERO;
    private Duration rebuildLeft = Duration.ZERO;

    FakeNode(String name, String pool, Tier tier, Optional<String> zone) {
        this.name = name;
        this.pool = pool;
        this.tier = tier;
        this.zone = zone;
        this.nodeId = "id-" + name;
    }

    /** The name without the owner prefix. */
    String ownName() {
        return name.substring(name.indexOf('/') + 1);
    }

    String instance() {
        return name + "#" + instances;
    }

    void start(Instant now) {
        stopped = false;
        restartWanted = false;
        waitsToStop = false;
        instances++;
        running = assigned;
        missedSlots = 0;
        boot(now, isPod ? POD_START_TIME : START_TIME);
    }

    /** Starts its process, which is up after the delay. */
    void boot(Instant now, Duration delay) {
        startedAt = now;
        upAt = now.plus(delay);
        syncedAt = upAt.plus(syncTime);
        heightAtStart = height;
        payments = new FakePayments.Sight();
        openedHeight = 0;
        hasCrashed = false;
        if (nextRebuild.isPositive()) {
            beginRebuild(nextRebuild);
            nextRebuild = Duration.ZERO;
        }
    }

    /** Whether it signs nothing at its height, because it has lost its disk. */
    boolean abstainsFromBlocks() {
        return lostDisk.filter(wait -> height < wait.signsAt()).isPresent();
    }

    void sign(long block) {
        lastSigned = block;
        lateVotes = Math.max(lateVotes, distance);
        if (signsOnce) {
            behaviour = Behaviour.NEVER_SIGNS;
        }
    }

    void beginRebuild(Duration length) {
        rebuilds++;
        rebuildLength = length;
        rebuildLeft = length;
    }

    /** Whether a rebuild is unfinished, even if the process is not running. */
    boolean mustRebuild() {
        return rebuildLeft.isPositive();
    }

    /** What it answers during a rebuild. */
    Optional<StartStep> progress(Instant now) {
        if (!isRebuilding(now)) {
            return Optional.empty();
        }
        long percent = rebuildLength.minus(rebuildLeft).multipliedBy(100).dividedBy(rebuildLength);
        return Optional.of(new StartStep("the rebuild from the blocks", (int) percent));
    }

    private boolean isRebuilding(Instant now) {
        return mustRebuild() && isRunningANode(now);
    }

    /** Lets time pass that ends no later than its {@link #nextEvent}. */
    void run(Instant from, Duration time) {
        if (canHandshake(from)) {
            heardAt = from.plus(time);
        }
        if (isRebuilding(from) && !rebuildIsStuck) {
            rebuildLeft = rebuildLeft.minus(time);
            if (!mustRebuild()) {
                upAt = from.plus(time);
            }
        }
    }

    /** When it next changes by itself; {@link Instant#MAX} for never. */
    Instant nextEvent(Instant now) {
        if (upAt.isAfter(now)) {
            return upAt;
        }
        Instant fails = lateFault.isPresent() && !upAt.equals(Instant.MAX) ? upAt.plus(worksFor) : Instant.MAX;
        Instant synced = syncedAt.isAfter(now) ? syncedAt : fails.isAfter(now) ? fails : Instant.MAX;
        Instant rebuilt = isRebuilding(now) && !rebuildIsStuck ? now.plus(rebuildLeft) : Instant.MAX;
        return synced.isBefore(rebuilt) ? synced : rebuilt;
    }

    boolean isUp(Instant now) {
        return !stopped && !imageMissing && !unschedulable && !hostBroken && !upAt.isAfter(now);
    }

    /** Whether it communicates with other nodes. */
    boolean isReachable(Instant now) {
        return isRunningANode(now) && !mustRebuild();
    }

    private boolean isRunningANode(Instant now) {
        return isUp(now)
                && behaviour != Behaviour.HANGS
                && behaviour != Behaviour.CRASHES
                && behaviour != Behaviour.ANSWERS_SOMETHING_ELSE;
    }

    boolean canHandshake(Instant now) {
        return isReachable(now) && behaviour != Behaviour.CANNOT_HANDSHAKE && behaviour != Behaviour.WRONG_NETWORK;
    }

    boolean isSynced(Instant now) {
        return canHandshake(now) && behaviour != Behaviour.NEVER_SYNCS && !syncedAt.isAfter(now);
    }

    ContainerState container(Instant now) {
        if (stopped || hostBroken) {
            return stop;
        }
        if (unschedulable) {
            return new ContainerState.Waiting("Unschedulable: no host has enough memory");
        }
        if (imageMissing) {
            return new ContainerState.Waiting("ImagePullBackOff");
        }
        if (isPod && restarts == 0 && !isUp(now)) {
            return new ContainerState.Waiting("ContainerCreating");
        }
        boolean backingOff = restarts > 0 && hasCrashed && !isUp(now);
        return backingOff ? new ContainerState.Waiting(ContainerState.CRASH_LOOP) : new ContainerState.Running();
    }

    boolean isCrashing() {
        return behaviour == Behaviour.CRASHES && running.equals(assigned);
    }
}
