package io.timecoin.operator.rollout.network;

import io.timecoin.node.status.DiskSpace;
import io.timecoin.node.status.NodeStatus;
import java.time.Duration;
import java.util.Optional;

/** Interprets the disk space that a node reports. */
public record DiskUsage(DiskSpace space) {
    /** Returns a node's usage; empty until it has measured it, and for figures that no file system has. */
    public static Optional<DiskUsage> of(NodeStatus status) {
        return status.disk()
                .filter(disk -> disk.totalBytes() > 0)
                .filter(disk -> disk.freeBytes() >= 0 && disk.freeBytes() <= disk.totalBytes())
                .map(DiskUsage::new);
    }

    /** The free part of the file system, from 0 to 1. */
    public double freeShare() {
        return (double) space.freeBytes() / space.totalBytes();
    }

    /** Whether the file system is full within this time at the recent rate. */
    public boolean fillsWithin(Duration time) {
        return isHalfFull() && space.secondsLeft().stream().anyMatch(left -> left < time.toSeconds());
    }

    /** Whether the rate would matter, but the node has not run for long enough to know it. */
    public boolean awaitsRate() {
        return isHalfFull() && space.bytesPerSecond().isEmpty();
    }

    /** The rate of an emptier disk is ignored, because a node that syncs writes months of blocks in an hour. */
    private boolean isHalfFull() {
        return space.freeBytes() < space.totalBytes() / 2;
    }
}
