package io.timecoin.operator.rollout.simulation;

import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.node.status.DiskSpace;
import io.timecoin.operator.rollout.network.ContainerState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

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
    Behaviour behaviour = Behaviour.GOOD;
    Instant startedAt = Instant.EPOCH;
    Instant upAt = Instant.MAX;
    int instances;
    int restarts;
    boolean stopped = true;
    String stopReason = "stopped";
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

    /** Whether a stranger fails a handshake with it every second. */
    boolean isScanned;

    /** Whether it has no container while it starts, as a Pod that is replaced. */
    boolean isPod;

    /** Whether something other than its platform has stopped it since its last assignment. */
    boolean wasDisturbed;

    /** When its host last failed. */
    Instant brokeAt = Instant.EPOCH;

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
        startedAt = now;
        upAt = now.plus(isPod ? POD_START_TIME : START_TIME);
        missedSlots = 0;
        heightAtStart = height;
    }

    boolean isUp(Instant now) {
        return !stopped && !imageMissing && !hostBroken && !upAt.isAfter(now);
    }

    /** Whether it communicates with other nodes. */
    boolean isReachable(Instant now) {
        return isUp(now)
                && behaviour != Behaviour.HANGS
                && behaviour != Behaviour.CRASHES
                && behaviour != Behaviour.ANSWERS_SOMETHING_ELSE;
    }

    boolean canHandshake(Instant now) {
        return isReachable(now)
                && behaviour != Behaviour.CANNOT_HANDSHAKE
                && behaviour != Behaviour.WRONG_NETWORK;
    }

    boolean isSynced(Instant now) {
        return canHandshake(now) && behaviour != Behaviour.NEVER_SYNCS;
    }

    ContainerState container(Instant now) {
        if (stopped || hostBroken) {
            return new ContainerState.Stopped(stopReason);
        }
        if (imageMissing) {
            return new ContainerState.Waiting("ImagePullBackOff");
        }
        if (isPod && restarts == 0 && !isUp(now)) {
            return new ContainerState.Waiting("ContainerCreating");
        }
        boolean backingOff = restarts > 0 && !isUp(now);
        return backingOff
                ? new ContainerState.Waiting(ContainerState.CRASH_LOOP)
                : new ContainerState.Running();
    }

    boolean isCrashing() {
        return behaviour == Behaviour.CRASHES && running.equals(assigned);
    }
}
