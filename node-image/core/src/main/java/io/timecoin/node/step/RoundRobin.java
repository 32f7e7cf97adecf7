package io.timecoin.node.step;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/** Merges the work that several sources ask for, so that a faulty source with a long list cannot starve the others. */
public final class RoundRobin {
    private RoundRobin() {}

    /** Returns the first element of each source, then the second of each, and so on. */
    public static <T> List<T> merge(List<? extends Iterable<T>> sources) {
        Deque<Iterator<T>> turns = new ArrayDeque<>();
        sources.forEach(source -> turns.add(source.iterator()));
        List<T> merged = new ArrayList<>();
        while (!turns.isEmpty()) {
            Iterator<T> source = turns.remove();
            if (source.hasNext()) {
                merged.add(source.next());
                turns.add(source);
            }
        }
        return merged;
    }
}
