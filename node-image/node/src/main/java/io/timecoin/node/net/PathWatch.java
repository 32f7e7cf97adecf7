package io.timecoin.node.net;

import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollTcpInfo;
import io.timecoin.node.peers.api.PathMonitor;
import java.util.concurrent.TimeUnit;

/** Feeds a {@link PathMonitor} with Linux's counters for one socket. Confined to the I/O thread. */
final class PathWatch {
    /** Linux's maximum. If the kernel gave up before the monitor, the dead path would look like a reset. */
    private static final int MAX_PROBES = 127;

    private final EpollSocketChannel channel;
    private final PathMonitor monitor = new PathMonitor();
    private final EpollTcpInfo info = new EpollTcpInfo();
    private long checkedNanos = System.nanoTime();

    /** Starts the keepalive probes of a connected socket. */
    PathWatch(EpollSocketChannel channel) {
        this.channel = channel;
        channel.config()
                .setTcpKeepCnt(MAX_PROBES)
                .setTcpKeepIdle((int) PathMonitor.PROBE_AFTER.toSeconds())
                .setTcpKeepIntvl((int) PathMonitor.CHECK_INTERVAL.toSeconds());
    }

    /** Takes the next sample, and returns whether the path is dead. */
    boolean check() {
        if (!channel.isActive()) {
            return false;
        }
        channel.tcpInfo(info);
        long now = System.nanoTime();
        // While only the peer sends, Linux need not reset the count of lost probes.
        long silentMillis = Math.min(info.lastAckRecv(), info.lastDataRecv());
        boolean acknowledged = silentMillis <= TimeUnit.NANOSECONDS.toMillis(now - checkedNanos);
        checkedNanos = now;
        return monitor.check(info.retransmits() + info.probes(), acknowledged);
    }

    boolean isSuspect() {
        return monitor.isSuspect();
    }
}
