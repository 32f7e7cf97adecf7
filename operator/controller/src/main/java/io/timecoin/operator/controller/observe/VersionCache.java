package io.timecoin.operator.controller.observe;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Caches values derived from live objects, each valid for one resource version. The LRU cache is only an optimization:
 * callers recompute on a miss. Thread-safe.
 *
 * @param <T> the type of the derived value
 */
public final class VersionCache<T> {
    /** Maximum number of entries: enough for about 40 networks of 100 masternodes. */
    static final int LIMIT = 4_096;

    private static final float LOAD_FACTOR = 0.75f;

    /** Least recently used first. */
    private final SequencedMap<String, CacheEntry<T>> byUid = new LinkedHashMap<>(16, LOAD_FACTOR, true);

    private record CacheEntry<T>(String version, T value) {}

    /** Returns the value cached for this object at its resource version. */
    public Optional<T> find(HasMetadata live) {
        ObjectMeta metadata = live.getMetadata();
        return find(metadata.getUid(), metadata.getResourceVersion());
    }

    /** Returns the value cached for this UID and version. */
    public synchronized Optional<T> find(String uid, String version) {
        return Optional.ofNullable(byUid.get(uid))
                .filter(kept -> kept.version().equals(version))
                .map(CacheEntry::value);
    }

    /** Replaces the value for this object; beyond the limit, evicts the least recently used entry. */
    public void put(HasMetadata live, T value) {
        ObjectMeta metadata = live.getMetadata();
        put(metadata.getUid(), metadata.getResourceVersion(), value);
    }

    /** Replaces the value for this UID, valid for this version. */
    public synchronized void put(String uid, String version, T value) {
        byUid.put(uid, new CacheEntry<>(version, value));
        if (byUid.size() > LIMIT) {
            byUid.pollFirstEntry();
        }
    }
}
