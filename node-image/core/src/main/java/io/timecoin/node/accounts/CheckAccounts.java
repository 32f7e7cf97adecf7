package io.timecoin.node.accounts;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.step.BoundedMap;
import io.timecoin.node.step.Cooldown;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeSet;

/**
 * Limits the CPU that peers waste with costly payments. A payment may need thousands of signature checks, which nothing
 * can interrupt, and a sender who owns the coins pays nothing for them if the last signature is wrong.
 *
 * <p>Checks that end in a valid payment are free, because its fee pays for them. After others, no sender's costly
 * payment is checked for a while, and those of the same sender wait for so much longer that every other peer gets a
 * turn. A payment that is skipped is sent again, or fetched once voters approve it.
 *
 * <p>Voters and the pool have one instance each, so that the pool cannot keep payments from reaching a quorum.
 *
 * @param <S> identifies a sender across its connections
 */
public final class CheckAccounts<S> {
    /** A payment that needs more checks is costly. Cheaper ones are paid for in turns of the event loop. */
    public static final int FREE_CHECKS = 32;

    /** Five times as long as a check takes on a slow core, so wasted checks take at most a fifth of it. */
    public static final Duration PAUSE_PER_CHECK = Duration.ofNanos(500_000);

    /** More than a node has connections. */
    private static final int SENDERS = 2_048;

    private record Pause(Instant start, Duration length) {
        static final Pause NONE = new Pause(Instant.EPOCH, Duration.ZERO);

        boolean contains(Instant now) {
            return Cooldown.isRunning(start, length, now);
        }

        Pause extendedBy(Duration more, Instant now) {
            return contains(now) ? new Pause(start, length.plus(more)) : new Pause(now, more);
        }
    }

    private final Map<S, Pause> bySender = new BoundedMap<>(SENDERS);
    private Pause ofAll = Pause.NONE;

    /** Returns at least the number of signatures that must be verified to admit this payment. */
    public static int checksOf(Transaction payment) {
        int proofs = payment.inputs().size();
        if (proofs > FREE_CHECKS) {
            proofs = new TreeSet<>(payment.inputs().stream().map(TxInput::scriptSig).toList()).size();
        }
        int records = 0;
        for (TxOutput output : payment.outputs()) {
            // The record of a masternode is signed.
            records += output.scriptPubkey().length() > Address.MAX_LENGTH ? 1 : 0;
        }
        return proofs + records;
    }

    public static boolean isCostly(Transaction payment) {
        return checksOf(payment) > FREE_CHECKS;
    }

    /** Whether a costly payment from this sender may be checked now. */
    public boolean admits(S sender, Instant now) {
        return !ofAll.contains(now) && !bySender.getOrDefault(sender, Pause.NONE).contains(now);
    }

    /**
     * Charges checks that have not ended in a valid payment.
     *
     * @param peers the number of senders that take turns
     */
    public void wasted(S sender, long checks, int peers, Instant now) {
        Duration pause = PAUSE_PER_CHECK.multipliedBy(checks);
        ofAll = ofAll.extendedBy(pause, now);
        bySender.put(sender, bySender.getOrDefault(sender, Pause.NONE).extendedBy(pause.multipliedBy(peers + 1L), now));
    }
}
