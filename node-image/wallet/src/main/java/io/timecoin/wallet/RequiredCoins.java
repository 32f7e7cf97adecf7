package io.timecoin.wallet;

import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.wallet.PaymentPlan.Draft;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Plans one transaction that spends certain coins, whether it needs them or not; see {@link Replacement}.
 *
 * @param required at most {@link CoinSelection#MAX_INPUTS}
 * @param bySize whether the transaction must pay for its size
 */
record RequiredCoins(List<Coin> required, List<Recipient> recipients, RuleSet rules, boolean bySize) {
    /** Adds the largest of the other coins until they suffice. Empty if one transaction cannot pay. */
    Optional<Draft> pay(List<Coin> spendable) {
        Set<Coin> taken = Set.copyOf(required);
        Iterator<Coin> others =
                CoinSelection.largestFirst(spendable).stream().filter(coin -> !taken.contains(coin)).iterator();
        List<Coin> coins = new ArrayList<>(required);
        Optional<Draft> draft = priced(coins);
        while (draft.isEmpty() && others.hasNext() && coins.size() < CoinSelection.MAX_INPUTS) {
            coins.add(others.next());
            draft = priced(coins);
        }
        return draft;
    }

    /** The change returns to the owner of the largest coin, where it costs least. */
    private Optional<Draft> priced(List<Coin> coins) {
        long rest = CoinSelection.sum(coins) - Recipient.total(recipients);
        long fee = Fees.MINIMUM;
        // A higher fee leaves less to charge, so the second attempt suffices.
        while (fee <= rest) {
            long change = rest - fee < Fees.DUST ? 0 : rest - fee;
            Draft draft = new Draft(CoinSelection.largestFirst(coins), recipients, change, rest - change);
            fee = leastFee(draft);
            if (fee <= draft.fee()) {
                return Optional.of(draft);
            }
        }
        return Optional.empty();
    }

    private long leastFee(Draft draft) {
        long charged = rules.chargesGains() ? SelfPayment.gains(draft) : Recipient.total(recipients) + draft.change();
        return Math.max(Fees.least(charged), bySize ? draft.fee() + FeeBySize.shortfall(draft) : 0);
    }
}
