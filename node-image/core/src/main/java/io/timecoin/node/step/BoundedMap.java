package io.timecoin.node.step;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map that evicts its oldest entry when it is full, so that peers cannot exhaust the node's memory. */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1;

    private final int most;

    /** Creates a map that holds at most this many entries. */
    public BoundedMap(int most) {
        this.most = most;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > most;
    }
}
