package io.timecoin.console.page;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/** Remembers values that never change, so that a polled page does not read them again. Thread-safe. */
final class BoundedCache<K, V> {
    /** Far more values than the open pages show, in about 200 kB. The oldest is dropped first. */
    private static final int MAX_ENTRIES = 1_000;

    private final SequencedMap<K, V> known = new LinkedHashMap<>();

    synchronized Optional<V> find(K key) {
        return Optional.ofNullable(known.get(key));
    }

    synchronized void put(K key, V value) {
        known.put(key, value);
        if (known.size() > MAX_ENTRIES) {
            known.pollFirstEntry();
        }
    }
}
