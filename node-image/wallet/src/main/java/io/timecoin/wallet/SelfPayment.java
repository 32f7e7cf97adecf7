package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.wallet.PaymentPlan.Draft;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lowers the fee of a transaction that pays an owner of its own coins. From rule set 2 the chain charges only what an
 * address gains, so coins that stay at their address cost nothing beyond the minimum fee.
 */
final class SelfPayment {
    private SelfPayment() {}

    /**
     * Returns the plan with the least fees that the rules accept.
     *
     * @param isSweep whether the saving goes to the recipient; otherwise it is change
     * @param bySize whether a transaction must still pay for its size
     */
    static PaymentPlan discount(PaymentPlan plan, RuleSet rules, boolean isSweep, boolean bySize) {
        return rules.chargesGains()
                ? new PaymentPlan(
                        plan.drafts().stream()
                                .map(draft -> paysAnOwner(draft) ? discount(draft, isSweep, bySize) : draft)
                                .toList())
                : plan;
    }

    private static boolean paysAnOwner(Draft draft) {
        Set<Address> owners = draft.coins().stream().map(Coin::owner).collect(Collectors.toSet());
        return draft.paid().stream().map(Recipient::address).anyMatch(owners::contains);
    }

    private static Draft discount(Draft draft, boolean isSweep, boolean bySize) {
        // The gains fall as the fee rises, so bisection finds the least fee.
        long low = Fees.MINIMUM;
        long high = draft.fee();
        while (low < high) {
            long fee = low + (high - low) / 2;
            Draft cheaper = withFee(draft, fee, isSweep);
            if (fee >= Fees.least(gains(cheaper)) && (!bySize || FeeBySize.isPaid(cheaper))) {
                high = fee;
            } else {
                low = fee + 1;
            }
        }
        Draft cheapest = withFee(draft, high, isSweep);
        return cheapest.change() > 0 && cheapest.change() < Fees.DUST ? draft : cheapest;
    }

    private static Draft withFee(Draft draft, long fee, boolean isSweep) {
        long saved = draft.fee() - fee;
        if (!isSweep) {
            return new Draft(draft.coins(), draft.paid(), draft.change() + saved, fee);
        }
        Recipient to = draft.paid().getFirst();
        return new Draft(draft.coins(), List.of(new Recipient(to.address(), to.amount() + saved)), 0, fee);
    }

    static long gains(Draft draft) {
        return gains(
                draft.coins(),
                Stream.concat(
                                draft.paid().stream(),
                                Stream.of(new Recipient(draft.coins().getFirst().owner(), draft.change())))
                        .toList());
    }

    /** Returns the amount that the chain charges from rule set 2: the sum of each address's net gain. */
    static long gains(List<Coin> spent, List<Recipient> paid) {
        Map<Address, Long> gains = new HashMap<>();
        paid.forEach(one -> gains.merge(one.address(), one.amount(), Long::sum));
        spent.forEach(coin -> gains.merge(coin.owner(), -coin.value(), Long::sum));
        return gains.values().stream().mapToLong(gain -> Math.max(0, gain)).sum();
    }
}
