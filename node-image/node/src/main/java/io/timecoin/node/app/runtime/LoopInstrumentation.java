package io.timecoin.node.app.runtime;

import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.metrics.RuntimeMetrics;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Wraps the state machine, the store and the signature verifier to record their latencies as metrics. */
final class LoopInstrumentation {
    private final RuntimeMetrics metrics;
    private final LoopClock clock;

    LoopInstrumentation(RuntimeMetrics metrics, Inbox inbox, LoopClock clock) {
        this.metrics = metrics;
        this.clock = clock;
        metrics.watchInbox(inbox::size, inbox::delay);
    }

    EventLoop.StateMachine timeSteps(EventLoop.StateMachine machine) {
        return (event, now) -> {
            long started = clock.nanoTime();
            List<NodeEffect> effects = machine.step(event, now);
            metrics.recordStep(since(started));
            return effects;
        };
    }

    Consumer<List<Write>> timeWrites(Consumer<List<Write>> store) {
        return batch -> {
            long started = clock.nanoTime();
            store.accept(batch);
            metrics.recordWrite(since(started));
        };
    }

    SignatureVerifier timeVerifications(SignatureVerifier verifier) {
        return (key, message, signature) -> {
            long started = clock.nanoTime();
            boolean good = verifier.verify(key, message, signature);
            metrics.recordVerification(since(started));
            return good;
        };
    }

    private Duration since(long started) {
        return Duration.ofNanos(clock.nanoTime() - started);
    }
}
