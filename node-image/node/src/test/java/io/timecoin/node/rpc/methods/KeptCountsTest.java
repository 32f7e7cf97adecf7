package io.timecoin.node.rpc.methods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.query.CoinCount;
import io.timecoin.node.store.query.LedgerIndex;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class KeptCountsTest {
    private static final int STEPS = 10;

    private final AtomicLong now = new AtomicLong();
    private final KeptCounts counts = new KeptCounts(now::get);
    private final List<String> steps = new ArrayList<>();
    private Duration stepTime = Duration.ZERO;

    /** Counts ten steps of 100 coins for a "large" address, one for a "medium" one, and no coins for any other. */
    private final LedgerIndex ledger =
            (LedgerIndex)
                    Proxy.newProxyInstance(
                            LedgerIndex.class.getClassLoader(),
                            new Class<?>[] {LedgerIndex.class},
                            (_, _, arguments) -> count(arguments));

    @SuppressWarnings("unchecked")
    private Optional<CoinCount> count(Object[] arguments) {
        String address = ((Bytes) arguments[0]).toUtf8();
        CoinCount count = (CoinCount) arguments[1];
        while (address.startsWith("large") && count.coins() < STEPS * KeptCounts.MIN_COINS) {
            steps.add(address);
            now.addAndGet(stepTime.toNanos());
            count = count.plus(KeptCounts.MIN_COINS, 1).through(new OutPoint(Hash.fromHex("80".repeat(32)), 0));
            if (!((Predicate<CoinCount>) arguments[2]).test(count)) {
                return Optional.empty();
            }
        }
        if (address.startsWith("medium") && !count.isComplete()) {
            steps.add(address);
            now.addAndGet(stepTime.toNanos());
            count = count.plus(KeptCounts.MIN_COINS, 1);
        }
        return Optional.of(count.completed());
    }

    @Test
    void aCountThatOutlastsItsCallReportsItsProgressAndIsContinued() throws Exception {
        stepTime = KeptCounts.PATIENCE.dividedBy(8);
        Set<String> addresses = new LinkedHashSet<>(List.of("small", "large"));

        assertThatThrownBy(() -> counts.of(addresses, ledger))
                .hasMessage("counting the coins is 75 % done: call again to continue");
        assertThat(steps).hasSize(8);

        assertThat(counts.of(addresses, ledger).values()).extracting(CoinCount::units).containsExactly(0L, 10L);
        assertThat(counts.of(addresses, ledger)).hasSize(2);
        assertThat(steps).hasSize(STEPS);
    }

    @Test
    void aCallEndsInTimeEvenIfEachAddressTakesOnlyOneStep() throws Exception {
        stepTime = KeptCounts.PATIENCE.dividedBy(2);
        Set<String> addresses = new LinkedHashSet<>(List.of("medium 1", "medium 2", "medium 3", "medium 4"));

        assertThatThrownBy(() -> counts.of(addresses, ledger)).hasMessageContaining("50 % done");
        assertThat(counts.of(addresses, ledger)).hasSize(4);
        assertThat(steps).containsExactlyElementsOf(addresses);
    }

    @Test
    void onlyOtherLargeOwnersDisplaceACountAndTheLeastRecentlyUsedGoesFirst() throws Exception {
        ask("large");
        ask("large and idle");
        for (int i = 0; i < KeptCounts.MAX_OWNERS; i++) {
            ask("small " + i);
        }
        assertThat(ask("large")).isZero();

        for (int i = 1; i < KeptCounts.MAX_OWNERS; i++) {
            ask("medium " + i);
        }

        assertThat(ask("large")).isZero();
        assertThat(ask("large and idle")).isEqualTo(STEPS);
    }

    /** Returns the steps that a call takes. */
    private int ask(String address) throws Exception {
        steps.clear();
        assertThat(counts.of(Set.of(address), ledger)).containsKey(address);
        return steps.size();
    }
}
