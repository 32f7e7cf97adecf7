package io.timecoin.operator.controller;

import io.timecoin.operator.controller.status.StatusWriter;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.Preflight;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Decides when a network is reconciled again. */
final class RequeueDelays {
    /** The shortest delay, which lets the informer caches catch up with the last write. */
    static final Duration IMMEDIATE = Duration.ofMillis(50);

    /** After an incident, which needs manual action. */
    static final Duration INCIDENT = Duration.ofSeconds(10);

    /** During a restore; Jobs are not watched. */
    static final Duration RESTORE = Duration.ofSeconds(2);

    /** While the Pods go, before a genesis is written again. */
    static final Duration GENESIS_REWRITE = Duration.ofSeconds(1);

    /** The longest delay during a preflight, whose Jobs are not watched and take seconds. */
    private static final Duration PREFLIGHT = Duration.ofSeconds(1);

    /** An idle network's nodes are polled once per this many blocks; watches report changes to Kubernetes objects. */
    private static final int IDLE_BLOCKS = 5;

    private static final Duration MIN_IDLE = Duration.ofSeconds(5);
    private static final Duration MAX_IDLE = Duration.ofSeconds(15);

    private RequeueDelays() {}

    /** Returns the delay that the rollout core asks for, or a longer one for an idle network. */
    static Duration after(Decision decision, Duration blockInterval) {
        boolean isIdle = decision.isQuiet() && StatusWriter.isSteady(decision.status());
        Duration least = isIdle ? idle(blockInterval) : IMMEDIATE;
        Duration delay = Collections.max(List.of(least, decision.recheckAfter()));
        return Preflight.running(decision.status()).isPresent() ? Collections.min(List.of(delay, PREFLIGHT)) : delay;
    }

    /** Returns the delay of an idle, healthy network. */
    static Duration idle(Duration blockInterval) {
        Duration blocks = blockInterval.multipliedBy(IDLE_BLOCKS);
        return Collections.min(List.of(MAX_IDLE, Collections.max(List.of(MIN_IDLE, blocks))));
    }
}
