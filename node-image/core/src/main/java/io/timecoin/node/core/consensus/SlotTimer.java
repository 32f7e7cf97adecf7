package io.timecoin.node.core.consensus;

import io.timecoin.node.chain.EarlySlots;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeTimer;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Times the opening of the current height's slot: by the clock, or sooner if the node's owner asks (early-blocks.md).
 * Both go through one timer, so an early block also exercises it.
 */
final class SlotTimer {
    /** The longest wait for a slot before the clock is read again, because it may have been corrected. */
    private static final Duration CLOCK_POLL_INTERVAL = Duration.ofSeconds(10);

    private final Genesis genesis;
    private final Step<NodeEffect> step;
    private boolean isRequested;

    SlotTimer(Genesis genesis, Step<NodeEffect> step) {
        this.genesis = genesis;
        this.step = step;
    }

    /** Waits for the slot of a height that begins. No earlier request counts for it. */
    void begin(long height) {
        isRequested = false;
        arm(height);
    }

    /** Lets the slot of the current height open now. Returns whether that is new. */
    boolean request(long height) {
        boolean isNew = !isRequested && step.now().isBefore(genesis.slotTime(height));
        if (isNew) {
            isRequested = true;
            arm(height);
        }
        return isNew;
    }

    /** Handles the timer of the current height. Returns whether its slot is open, and otherwise waits on. */
    boolean fired(long height) {
        boolean isOpen = !remaining(height).isPositive();
        if (!isOpen) {
            arm(height);
        }
        return isOpen;
    }

    /** Returns why the schedule does not allow the slot of this height to be open now. */
    Optional<String> refusal(long height, Instant now) {
        Duration interval = Duration.ofSeconds(genesis.blockIntervalSeconds());
        Instant slot = genesis.slotTime(height);
        if (EarlySlots.allows(interval, slot, now)) {
            return Optional.empty();
        }
        return Optional.of(
                EarlySlots.limit(interval) == 0
                        ? "the block interval is %d s, and early blocks need %d s or more"
                                .formatted(interval.toSeconds(), EarlySlots.SHORTEST_INTERVAL.toSeconds())
                        : "its slot at %s is more than %d intervals away; ask again from %s"
                                .formatted(slot, EarlySlots.limit(interval), slot.minus(EarlySlots.lead(interval))));
    }

    private void arm(long height) {
        Duration wait = remaining(height);
        Duration atMost = wait.compareTo(CLOCK_POLL_INTERVAL) < 0 ? wait : CLOCK_POLL_INTERVAL;
        step.add(new NodeEffect.Arm(new NodeTimer.SlotOpens(height), atMost.isNegative() ? Duration.ZERO : atMost));
    }

    private Duration remaining(long height) {
        return isRequested ? Duration.ZERO : Duration.between(step.now(), genesis.slotTime(height));
    }
}
