package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.metrics.PaymentBenchMetrics;
import io.timecoin.bench.metrics.Samples;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Measures the defaults, the busy settings and another network in each round, so that all ratios come from one run.
 * Their order rotates, because a shared host is faster at some times than at others.
 *
 * @param program see {@link ComparisonRound}
 * @param checkout another checkout, which takes its turn with its defaults
 */
record RotatingComparison(Payments payments, Path program, Optional<Payments> checkout, Samples samples) {
    /** Single rounds differ by a third, so the median of fewer says little. */
    static final int MIN_ROUNDS = 5;

    /** Runs a {@link PaymentRound} on the network of a manifest. */
    interface Payments {
        void measure(String manifest, Samples into) throws Exception;
    }

    private enum Contestant {
        DEFAULTS,
        BUSY,
        BASELINE,
        CHECKOUT
    }

    /** Runs the round with this number, counted from 1. */
    void run(int round) throws Exception {
        Samples defaults = new Samples();
        Samples busy = new Samples();
        Samples other = new Samples();
        ComparisonRound besideDefaults = new ComparisonRound(program, defaults);
        List<Contestant> order = new ArrayList<>(List.of(Contestant.values()));
        if (checkout.isEmpty()) {
            order.remove(Contestant.CHECKOUT);
        }
        Collections.rotate(order, 1 - round);
        String baseline = "";
        for (Contestant next : order) {
            switch (next) {
                case DEFAULTS -> payments.measure(BenchSandbox.DEFAULT, defaults);
                case BUSY -> payments.measure(BenchSandbox.BUSY, busy);
                case BASELINE -> baseline = besideDefaults.runProgram();
                case CHECKOUT -> checkout.orElseThrow().measure(BenchSandbox.DEFAULT, other);
            }
        }
        besideDefaults.addResult(baseline);
        new ComparisonRound(program, busy).addResult(baseline);
        if (checkout.isPresent()) {
            List.of(defaults, busy).forEach(new CheckoutComparison(other)::addTo);
        }
        samples.addAll("defaults: ", defaults);
        samples.addAll("busy: ", busy);
        samples.add(
                PaymentBenchMetrics.BUSY_RATIO,
                busy.last(PaymentBenchMetrics.SUSTAINED) / defaults.last(PaymentBenchMetrics.SUSTAINED));
        samples.add(
                PaymentBenchMetrics.BUSY_WARM_RATIO,
                busy.last(PaymentBenchMetrics.WARM) / defaults.last(PaymentBenchMetrics.WARM));
    }
}
