package io.timecoin.node.heartbeat;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Heartbeat;
import io.timecoin.node.masternode.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Holds the newest heartbeat of one masternode, its witnesses, and the masternode's uptime. */
final class HeartbeatRecord {
    private final Uptime uptime = new Uptime();
    private final Set<PublicKey> witnesses = new TreeSet<>();
    private Optional<Heartbeat> newest = Optional.empty();
    private Optional<Heartbeat> verified = Optional.empty();
    private Optional<Instant> aliveSince = Optional.empty();
    private Optional<Instant> watchedSince = Optional.empty();
    private long seen;
    private long count;

    /** Whether a heartbeat is newer than the stored one. Sequence numbers are unsigned. */
    boolean isFollowedBy(Heartbeat heartbeat) {
        return newest.isEmpty() || Long.compareUnsigned(heartbeat.sequence(), newest.get().sequence()) > 0;
    }

    /** Stores a newer heartbeat, which has no witnesses yet. */
    void put(Heartbeat heartbeat) {
        newest = Optional.of(heartbeat);
        witnesses.clear();
        seen++;
    }

    Optional<Heartbeat> newest() {
        return newest;
    }

    boolean hasWitness(PublicKey witness) {
        return witnesses.contains(witness);
    }

    int witnessesBesides(PublicKey witness) {
        return witnesses.size() - (hasWitness(witness) ? 1 : 0);
    }

    void addWitness(PublicKey witness) {
        witnesses.add(witness);
    }

    /** Counts the newest heartbeat once it has enough witnesses. A reference node recounts it for each further one. */
    void verify(int needed) {
        if (witnesses.size() >= needed && newest.isPresent() && !newest.equals(verified)) {
            verified = newest;
            count++;
            aliveSince = aliveSince.or(() -> newest.map(HeartbeatRecord::time));
        }
    }

    /** Ends an interval. The time before the first heartbeat could have arrived does not count as downtime. */
    void tick(Instant now) {
        Instant since = watchedSince.orElse(now);
        watchedSince = Optional.of(since);
        if (verified.isEmpty() && now.isBefore(since.plus(Heartbeat.WINDOW))) {
            return;
        }
        boolean alive = isActive(now);
        uptime.add(alive);
        if (!alive) {
            aliveSince = Optional.empty();
        }
    }

    boolean isActive(Instant now) {
        return verified.filter(heartbeat -> heartbeat.isTimely(now)).isPresent();
    }

    boolean expiresBy(Instant time) {
        return verified.isPresent() && !isActive(time);
    }

    private static Instant time(Heartbeat heartbeat) {
        return Instant.ofEpochSecond(heartbeat.timestamp());
    }

    HeartbeatView view(Member member, Duration interval) {
        return new HeartbeatView(
                member,
                verified.map(Heartbeat::sequence),
                verified.map(HeartbeatRecord::time),
                aliveSince,
                seen,
                count,
                witnesses.size(),
                uptime.share(),
                interval.multipliedBy(uptime.total()),
                uptime.share() * 100 >= member.tier().leastUptimePercent());
    }

    /** Tracks in how many of the recent intervals a masternode was alive. */
    private static final class Uptime {
        /** The number of intervals in the window: one day at the longest interval. */
        static final int WINDOW = 1_440;

        private final BitSet alive = new BitSet(WINDOW);
        private long intervals;
        private long total;

        /** Records a completed interval. */
        void add(boolean wasAlive) {
            alive.set((int) (intervals % WINDOW), wasAlive);
            intervals++;
            total += wasAlive ? 1 : 0;
        }

        /** Returns the fraction of the window in which the masternode was alive; 1 before the first interval ends. */
        double share() {
            return intervals == 0 ? 1 : (double) alive.cardinality() / Math.min(intervals, WINDOW);
        }

        /** Returns the total number of intervals in which the masternode was alive. */
        long total() {
            return total;
        }
    }
}
