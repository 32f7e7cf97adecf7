package io.timecoin.simulator.model;

import java.util.Arrays;

/** A set of packed states in the order of their discovery. It uses flat arrays, so that millions fit into the heap. */
final class VisitedStates {
    private static final int FIRST_CAPACITY = 1024;

    private final int width;
    private long[] words;
    private int[] parents = new int[FIRST_CAPACITY];

    /** A hash table with linear probing. A slot holds the index of a state plus one, or 0 if it is free. */
    private int[] slots = new int[2 * FIRST_CAPACITY];

    private int size;

    VisitedStates(long[] initial) {
        width = initial.length;
        words = new long[FIRST_CAPACITY * width];
        add(initial, 0);
    }

    int size() {
        return size;
    }

    long[] get(int index) {
        return Arrays.copyOfRange(words, index * width, (index + 1) * width);
    }

    int parentOf(int index) {
        return parents[index];
    }

    /** Adds the state unless it is known. */
    void add(long[] state, int parent) {
        int slot = slotOf(state);
        if (slots[slot] != 0) {
            return;
        }
        System.arraycopy(state, 0, words, size * width, width);
        parents[size] = parent;
        size++;
        slots[slot] = size;
        if (size == parents.length) {
            grow();
        }
    }

    private int slotOf(long[] state) {
        long hash = 0;
        for (long word : state) {
            hash = (hash + word) * 0x9E3779B97F4A7C15L;
            hash ^= hash >>> 32;
        }
        int slot = (int) hash & (slots.length - 1);
        while (slots[slot] != 0 && !holds(slots[slot] - 1, state)) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }

    private boolean holds(int index, long[] state) {
        return Arrays.equals(words, index * width, (index + 1) * width, state, 0, width);
    }

    private void grow() {
        words = Arrays.copyOf(words, 2 * words.length);
        parents = Arrays.copyOf(parents, 2 * parents.length);
        slots = new int[2 * slots.length];
        for (int index = 0; index < size; index++) {
            slots[slotOf(get(index))] = index + 1;
        }
    }
}
