package io.timecoin.node.app.runtime;

import java.util.ArrayDeque;
import java.util.Deque;

/** Closes resources in the reverse order of opening, also when startup fails halfway. */
final class CloseStack implements AutoCloseable {
    private final Deque<Runnable> closers = new ArrayDeque<>();

    /** Registers the action that closes the most recently opened resource. */
    void onClose(Runnable closer) {
        closers.push(closer);
    }

    @Override
    public void close() {
        while (!closers.isEmpty()) {
            closers.pop().run();
        }
    }
}
