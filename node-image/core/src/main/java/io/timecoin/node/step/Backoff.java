package io.timecoin.node.step;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Pauses after failed attempts, for each subject by itself. A pause doubles with each attempt up to a limit, and is
 * forgotten once that limit has passed since its end.
 *
 * @param <K> the subject, compared by value
 */
public final class Backoff<K> {
    private record Pause(Duration length, Instant until) {}

    private final Duration longest;
    private final Map<K, Pause> pauses = new LinkedHashMap<>();

    /** Creates a backoff whose pauses grow up to {@code longest}. */
    public Backoff(Duration longest) {
        this.longest = longest;
    }

    /** Whether the subject has no pause that is still running. */
    public boolean allows(K subject, Instant now) {
        Pause pause = pauses.get(subject);
        return pause == null || !now.isBefore(pause.until());
    }

    /**
     * Starts the subject's next pause.
     *
     * @param first its length, if the subject has had none
     */
    public void start(K subject, Duration first, Instant now) {
        Pause last = pauses.get(subject);
        Duration doubled = last == null ? first : last.length().multipliedBy(2);
        Duration length = doubled.compareTo(longest) < 0 ? doubled : longest;
        pauses.values().removeIf(old -> old.until().plus(longest).isBefore(now));
        pauses.put(subject, new Pause(length, now.plus(length)));
    }

    /** Forgets the subject's pauses. */
    public void clear(K subject) {
        pauses.remove(subject);
    }

    /** Forgets all pauses. */
    public void clear() {
        pauses.clear();
    }
}
