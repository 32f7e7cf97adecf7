package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/** Defines the fee rules (membership.md, protocol.md, Transactions). Amounts are units of 10^-8 TIME. */
public final class Fees {
    /** The minimum fee: 0.001 TIME. The reference node accepts a hundredth of it, contrary to its documentation. */
    public static final long MINIMUM = 100_000;

    /** The fee must be at least the charged amount divided by this: 0.1 %. */
    public static final long RATE_DIVISOR = 1_000;

    /** The dust limit: the smallest nonzero output value. */
    public static final long DUST = 546;

    /** Units per byte from which a payment pays for its size: the minimum fee covers 1,000 bytes. */
    public static final long PER_BYTE = 100;

    private Fees() {}

    /**
     * Returns the fee that pays for this many serialized bytes. It is no rule of validity: a payment with less gets the
     * block space that others leave (mempool.md).
     */
    public static long forSize(long bytes) {
        return bytes * PER_BYTE;
    }

    /** Returns the minimum fee for a charged amount; see {@link RuleSet#chargesGains}. */
    public static long least(long charged) {
        return Math.max(MINIMUM, minimumByRate(charged));
    }

    static long minimumByRate(long charged) {
        return charged / RATE_DIVISOR;
    }

    /** Returns the sum of all addresses' net gains. The input and output totals must each fit in 63 bits. */
    static long gains(Transaction transaction, List<Utxo> spent) {
        Map<Bytes, Long> balances = new LinkedHashMap<>();
        for (TxOutput output : transaction.outputs()) {
            balances.merge(OutputOwner.account(output.scriptPubkey()), output.value(), Long::sum);
        }
        for (Utxo input : spent) {
            balances.merge(OutputOwner.account(input.scriptPubkey()), -input.value(), Long::sum);
        }
        long gains = 0;
        for (long balance : balances.values()) {
            gains += Math.max(0, balance);
        }
        return gains;
    }

    static boolean isDust(long value) {
        return value > 0 && value < DUST;
    }

    /** Returns the sum of unsigned amounts, or empty if it does not fit in 63 bits. */
    static <T> OptionalLong sum(List<T> outputs, ToLongFunction<T> value) {
        long sum = 0;
        for (T output : outputs) {
            long amount = value.applyAsLong(output);
            sum += amount;
            if (amount < 0 || sum < 0) {
                return OptionalLong.empty();
            }
        }
        return OptionalLong.of(sum);
    }
}
