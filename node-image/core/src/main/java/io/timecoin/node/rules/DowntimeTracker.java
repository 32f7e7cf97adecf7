package io.timecoin.node.rules;

import io.timecoin.node.crypto.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks how long each masternode has been silent. Only time in which this node runs and blocks are committed counts:
 * during a halt, hibernation or partition, silence says nothing about a masternode (membership.md, Seats).
 */
public final class DowntimeTracker {
    /** Silences are persisted this many times per {@link RuleSettings#awayAfter}; a restart loses the rest. */
    private static final int SAVES = 6;

    private final Duration awayAfter;
    private final Duration longestGap;
    private final SortedMap<PublicKey, Duration> silences;

    private Map<PublicKey, Duration> saved;
    private Instant lastBlock;
    private Duration watched = Duration.ZERO;
    private Duration savedAt = Duration.ZERO;

    /** Restores the tracker from the last result of {@link #takeUnsaved} before the process started. */
    public DowntimeTracker(
            RuleSettings settings, Duration blockInterval, Map<PublicKey, Duration> stored, Instant startedAt) {
        this.awayAfter = settings.awayAfter();
        this.longestGap = blockInterval.plus(blockInterval.dividedBy(2));
        this.silences = new TreeMap<>(stored);
        this.saved = stored;
        this.lastBlock = startedAt;
    }

    /**
     * Updates the silences after a block is committed.
     *
     * @param heard every masternode that this node watches, with the time of its last sign of life
     */
    public void blockCommitted(Map<PublicKey, Optional<Instant>> heard, Instant now) {
        Duration gap = now.isBefore(lastBlock) ? Duration.ZERO : Duration.between(lastBlock, now);
        Duration counted = wasHalted(gap) ? longestGap : gap;
        silences.keySet().retainAll(heard.keySet());
        heard.forEach((key, last) -> {
            if (last.filter(time -> !time.isBefore(lastBlock)).isPresent()) {
                silences.remove(key);
            } else {
                silences.merge(key, counted, Duration::plus);
            }
        });
        watched = watched.plus(counted);
        lastBlock = now;
    }

    private boolean wasHalted(Duration gap) {
        return gap.compareTo(longestGap) > 0;
    }

    /** A stored silence may have ended unnoticed, so it counts only once this process has seen it continue. */
    public Duration silence(PublicKey key) {
        Duration silence = silences.getOrDefault(key, Duration.ZERO);
        return watched.compareTo(awayAfter) < 0 && watched.compareTo(silence) < 0 ? watched : silence;
    }

    /** Returns the long silences if it is time to persist them and they differ from the stored ones. */
    public Optional<SortedMap<PublicKey, Duration>> takeUnsaved() {
        Duration period = awayAfter.dividedBy(SAVES);
        if (watched.minus(savedAt).compareTo(period) < 0) {
            return Optional.empty();
        }
        savedAt = watched;
        SortedMap<PublicKey, Duration> lasting = new TreeMap<>(silences);
        lasting.values().removeIf(silence -> silence.compareTo(period) < 0);
        if (lasting.equals(saved)) {
            return Optional.empty();
        }
        saved = lasting;
        return Optional.of(Collections.unmodifiableSortedMap(lasting));
    }
}
