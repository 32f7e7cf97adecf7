package io.timecoin.node.finality.admission;

import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.mempool.Mempool;
import io.timecoin.node.finality.mempool.PendingTransaction;
import io.timecoin.node.finality.store.BufferedStore;
import io.timecoin.node.step.Step;

/**
 * Groups the stateful policies that limit the load. {@link MempoolAdmission} consults them before it accepts a payment,
 * and {@code Approvals} before it signs one.
 */
public record LoadPolicies(LeftoverSpace leftover, DustAllowance dust, LateBlockThrottle throttle, Drain drain) {
    /** Creates the policies of a node that has just started. */
    public LoadPolicies(FinalityChain chain, Mempool mempool, BufferedStore store, Step<FinalityEffect> step) {
        this(
                new LeftoverSpace(chain, mempool, step),
                new DustAllowance(store),
                new LateBlockThrottle(chain, mempool, step),
                new Drain(chain, mempool, step));
    }

    /** Called just before the mempool marks a payment as certified. */
    public void certifying(PendingTransaction pending) {
        leftover.certified(pending);
        dust.release(pending.txid());
        throttle.certifying(pending);
        drain.land(pending.txid());
    }
}
