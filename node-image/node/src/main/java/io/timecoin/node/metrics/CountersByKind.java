package io.timecoin.node.metrics;

import io.micrometer.core.instrument.Counter;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Holds one counter per enum constant. All are registered at zero, so that a rate includes the first increment. */
final class CountersByKind<E extends Enum<E>> {
    private final Map<E, Counter> counters;

    /**
     * @param counter creates the counter for a tag value
     */
    CountersByKind(Class<E> kinds, Function<String, Counter> counter) {
        counters = new EnumMap<>(kinds);
        for (E kind : kinds.getEnumConstants()) {
            counters.put(kind, counter.apply(tag(kind)));
        }
    }

    void count(E kind) {
        Optional.ofNullable(counters.get(kind)).orElseThrow().increment();
    }

    /** Returns the tag value of a constant. */
    static String tag(Enum<?> kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }
}
