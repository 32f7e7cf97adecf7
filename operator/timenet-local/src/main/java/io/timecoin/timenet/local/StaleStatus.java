package io.timecoin.timenet.local;

import io.timecoin.operator.rollout.text.MessageText;
import io.timecoin.timenet.state.NetworkFolder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A status that its supervisor, although it runs, no longer updates. The reader has to detect this, because a
 * supervisor that hangs or has no disk space cannot report it.
 *
 * @param advice the cause, if it is known, and what to do
 */
record StaleStatus(Duration age, String advice) {
    /** Above the longest pause between two reconciles, which is that of 100 idle masternodes. */
    static final Duration MAX_AGE = Duration.ofMinutes(1);

    /** A few polls. Users with reserved blocks can still write to a disk that counts as full. */
    static final Duration MAX_AGE_ON_FULL_DISK = Duration.ofSeconds(3);

    /** Returns empty if the status is current, or if there is none yet. */
    static Optional<StaleStatus> of(NetworkFolder network, boolean isDiskFull, Instant now) {
        Duration limit = isDiskFull ? MAX_AGE_ON_FULL_DISK : MAX_AGE;
        String advice =
                isDiskFull
                        ? "the disk of %s is full. Free some space; the network then resumes automatically"
                                .formatted(network.path())
                        : "the supervisor runs but does not update it. Its log is " + network.supervisorLog();
        return network.statusUpdatedAt()
                .map(updated -> Duration.between(updated, now))
                .filter(age -> age.compareTo(limit) > 0)
                .map(age -> new StaleStatus(age, advice));
    }

    /** Returns what is shown in place of the network's phase. */
    String displayState() {
        return "stale (%s old)".formatted(MessageText.roughly(age));
    }

    String message() {
        return "the status is %s old: %s".formatted(MessageText.roughly(age), advice);
    }
}
