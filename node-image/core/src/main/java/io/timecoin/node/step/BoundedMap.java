package io.timecoin.node.step;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map that forgets the entry which came first when it has too many: what others send must not fill the memory. */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1;

    private final int most;

    /** @param most entries that are kept */
    public BoundedMap(int most) {
        this.most = most;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > most;
    }
}
