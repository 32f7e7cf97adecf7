package io.timecoin.node.heartbeat;

import io.timecoin.node.masternode.Heartbeat;
import io.timecoin.node.masternode.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The heartbeat statistics of one masternode since this process started.
 *
 * @param sequence the sequence number of the newest verified heartbeat
 * @param verifiedAt the timestamp of that heartbeat
 * @param aliveSince the timestamp of the first heartbeat of the current unbroken run
 * @param seen the number of heartbeats received
 * @param verified the number of heartbeats with enough witnesses
 * @param witnesses the number of witnesses of the newest heartbeat so far
 * @param uptime the fraction of intervals with a verified heartbeat, from 0 to 1
 * @param totalUptime the total length of those intervals
 * @param meetsTier whether the uptime meets the tier's requirement; this does not affect blocks
 */
public record HeartbeatView(
        Member member,
        Optional<Long> sequence,
        Optional<Instant> verifiedAt,
        Optional<Instant> aliveSince,
        long seen,
        long verified,
        int witnesses,
        double uptime,
        Duration totalUptime,
        boolean meetsTier) {
    /** Whether the newest verified heartbeat has not expired. */
    public boolean isActive(Instant now) {
        return verifiedAt.filter(time -> Heartbeat.isTimely(time, now)).isPresent();
    }
}
