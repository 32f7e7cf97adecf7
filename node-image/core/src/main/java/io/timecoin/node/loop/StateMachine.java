package io.timecoin.node.loop;

import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import java.time.Instant;
import java.util.List;

/** What an {@link EventLoop} drives. Only the loop's thread calls it. */
public interface StateMachine {
    /**
     * Handles one event and returns its effects in order. Several steps may pass before their writes reach the store.
     */
    List<NodeEffect> step(NodeEvent event, Instant now);

    /**
     * Reports that the store holds the writes of all earlier steps. Nothing else implies this, neither a timer nor the
     * next step.
     */
    void written();

    /** Announces queued events, so that what they need can be read in one batch. No step's result may depend on it. */
    void prefetch(List<NodeEvent> upcoming);
}
