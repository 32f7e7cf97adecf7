package io.timecoin.wallet;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.wallet.PaymentPlan.Draft;
import java.util.List;
import java.util.Optional;

/** Plans transactions that pay for their size, so that they need not wait while blocks are crowded (mempool.md). */
final class FeeBySize {
    /** Waiting is better than paying more than a coin's value divided by this. */
    static final int VALUE_DIVISOR = 2;

    /** The serialized size of an input with its key and signature. */
    private static final long INPUT_BYTES = 144;

    private FeeBySize() {}

    /** Whether every transaction of the plan pays for its size. */
    static boolean isPaid(PaymentPlan plan) {
        return plan.drafts().stream().allMatch(FeeBySize::isPaid);
    }

    static boolean isPaid(Draft draft) {
        return shortfall(draft) <= 0;
    }

    /** Returns the sweep with the fees taken from its amounts, for each transaction whose coins are worth that. */
    static PaymentPlan sweep(PaymentPlan sweep) {
        return new PaymentPlan(sweep.drafts().stream().map(FeeBySize::sweep).toList());
    }

    private static Draft sweep(Draft draft) {
        long extra = shortfall(draft);
        Recipient to = draft.paid().getFirst();
        return extra <= 0 || draft.fee() + extra > CoinSelection.sum(draft.coins()) / VALUE_DIVISOR
                ? draft
                : new Draft(
                        draft.coins(),
                        List.of(new Recipient(to.address(), to.amount() - extra)),
                        0,
                        draft.fee() + extra);
    }

    /**
     * Like {@link PaymentPlan#pay}, but every transaction pays for its size. Empty if the coins do not cover those
     * fees.
     */
    static Optional<PaymentPlan> pay(List<Coin> coins, List<Recipient> recipients, RuleSet rules)
            throws WalletException {
        try {
            return Optional.of(plan(coins, recipients, rules));
        } catch (WalletException e) {
            if (e.reason() != WalletException.Reason.INSUFFICIENT_FUNDS) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static PaymentPlan plan(List<Coin> coins, List<Recipient> recipients, RuleSet rules)
            throws WalletException {
        List<Coin> worthwhile =
                coins.stream().filter(coin -> coin.value() / VALUE_DIVISOR >= Fees.forSize(INPUT_BYTES)).toList();
        // A plan with a larger reserve may need more coins. Each adds twice its cost, so this ends
        // soon.
        long reserve = 0;
        while (true) {
            PaymentPlan plan = PaymentPlan.pay(worthwhile, recipients, rules, reserve);
            long lacking = plan.drafts().stream().mapToLong(FeeBySize::shortfall).max().orElse(0);
            if (lacking <= 0) {
                return plan;
            }
            reserve += lacking;
        }
    }

    static long shortfall(Draft draft) {
        Bytes proof = Bytes.of(new byte[SpendProof.LENGTH]);
        List<TxInput> inputs = draft.coins().stream().map(coin -> new TxInput(coin.outpoint(), proof, 0)).toList();
        return Fees.forSize(Bincode.size(new Transaction(TransactionRules.VERSION, inputs, draft.outputs(), 0, 0)))
                - draft.fee();
    }
}
