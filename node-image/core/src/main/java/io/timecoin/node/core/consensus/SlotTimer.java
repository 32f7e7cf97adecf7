package io.timecoin.node.core.consensus;

import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeTimer;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.step.Step;
import java.time.Duration;

/** Times the opening of the next slot by the clock. */
record SlotTimer(LocalChain chain, Step<NodeEffect> step) {
    /** The longest wait for a slot before the clock is read again, because it may have been corrected. */
    private static final Duration CLOCK_POLL_INTERVAL = Duration.ofSeconds(10);

    /** Waits for the slot of the next height. */
    void arm() {
        Duration wait = remaining();
        Duration atMost = wait.compareTo(CLOCK_POLL_INTERVAL) < 0 ? wait : CLOCK_POLL_INTERVAL;
        step.add(
                new NodeEffect.Arm(
                        new NodeTimer.SlotOpens(chain.height() + 1), atMost.isNegative() ? Duration.ZERO : atMost));
    }

    /** Handles the timer. Returns whether the slot is open, and otherwise waits on. */
    boolean fired() {
        boolean isOpen = isDue();
        if (!isOpen) {
            arm();
        }
        return isOpen;
    }

    /** Whether the slot has come by this node's clock. */
    boolean isDue() {
        return !remaining().isPositive();
    }

    private Duration remaining() {
        return Duration.between(step.now(), chain.nextSlot());
    }
}
