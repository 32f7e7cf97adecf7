package io.timecoin.node.step;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects the effects of the event that a state machine is handling, and holds the event's time. The components of a
 * state machine share one instance.
 *
 * @param <E> the effect type
 */
public final class Step<E> {
    private final List<E> effects = new ArrayList<>();
    private Optional<Instant> now = Optional.empty();

    public void begin(Instant time) {
        now = Optional.of(time);
        effects.clear();
    }

    /** Returns the time at which the step began. */
    public Instant now() {
        return now.orElseThrow();
    }

    /** Appends an effect, to be performed after all earlier ones. */
    public void add(E effect) {
        effects.add(effect);
    }

    /** Removes and returns the collected effects, in order. */
    public List<E> end() {
        List<E> gathered = List.copyOf(effects);
        effects.clear();
        return gathered;
    }
}
