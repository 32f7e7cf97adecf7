package io.timecoin.simulator.model;

import java.util.Optional;

/** A finite state machine for the {@link Explorer}. */
interface Model<S> {
    /** Receives the successors of a state. */
    interface Steps<S> {
        /** Adds a step that concerns the payments of this bit mask. */
        void add(String name, int payments, S next);

        default void add(String name, S next) {
            add(name, 0, next);
        }
    }

    S initial();

    void steps(S state, Steps<S> steps);

    /** Returns what is wrong with the state, as a sentence. */
    Optional<String> violation(S state);

    /** Encodes a state, always in the same number of words. Equivalent states should have the same encoding. */
    long[] pack(S state);

    S unpack(long[] words);
}
