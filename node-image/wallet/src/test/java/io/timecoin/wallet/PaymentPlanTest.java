package io.timecoin.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.crypto.Hash;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class PaymentPlanTest {
    @Property(tries = 40, seed = "29")
    void everyRecipientIsPaidInFullOrTheCoinsDoNotSuffice(@ForAll long seed, @ForAll RuleSet rules) {
        Random random = new Random(seed);
        long largest = random.nextBoolean() ? 3 * Fees.DUST : MemoryNode.TIME;
        List<Coin> coins =
                IntStream.range(0, random.nextInt(1, 2_000))
                        .mapToObj(i ->
                                new Coin(
                                        new OutPoint(Hash.ZERO, i),
                                        random.nextLong(Fees.DUST, largest),
                                        MemoryNode.outsider(0)))
                        .toList();
        long sum = CoinSelection.sum(coins);
        List<Recipient> recipients =
                IntStream.rangeClosed(1, 3)
                        .mapToObj(i -> new Recipient(MemoryNode.outsider(i), Fees.DUST + random.nextLong(sum / 2)))
                        .toList();

        PaymentPlan plan;
        try {
            plan = PaymentPlan.pay(coins, recipients, rules);
        } catch (WalletException e) {
            assertThat(Recipient.total(recipients))
                    .isGreaterThan(sum - sum / 1_000 - 4 * (Fees.MINIMUM + 2 * Fees.DUST));
            return;
        }

        assertThat(plan.coins()).doesNotHaveDuplicates();
        assertThat(plan.paid().stream().collect(Collectors.toMap(Recipient::address, Recipient::amount, Long::sum)))
                .isEqualTo(recipients.stream().collect(Collectors.toMap(Recipient::address, Recipient::amount)));
        for (PaymentPlan.Draft draft : plan.drafts()) {
            long paid = Recipient.total(draft.paid());
            assertThat(draft.coins()).hasSizeLessThanOrEqualTo(CoinSelection.MAX_INPUTS);
            assertThat(draft.outputs()).isNotEmpty().allMatch(output -> output.value() >= Fees.DUST);
            assertThat(paid + draft.change() + draft.fee()).isEqualTo(CoinSelection.sum(draft.coins()));
            assertThat(draft.fee())
                    .isGreaterThanOrEqualTo(Fees.least(rules.chargesGains() ? paid : paid + draft.change()));
        }
    }
}
