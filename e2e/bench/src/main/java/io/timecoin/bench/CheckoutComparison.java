package io.timecoin.bench;

import io.timecoin.bench.metrics.PaymentBenchMetrics;
import io.timecoin.bench.metrics.Samples;

/**
 * Compares a {@link PaymentRound} of this checkout with one of another checkout.
 *
 * @param other the samples of the other checkout's round
 */
record CheckoutComparison(Samples other) {
    /** Adds the other's figures to samples of this checkout, with the ratios of their latest round to them. */
    void addTo(Samples own) {
        double rate = other.last(PaymentBenchMetrics.SUSTAINED);
        own.add(PaymentBenchMetrics.CHECKOUT_RATE, rate);
        own.add(PaymentBenchMetrics.CHECKOUT_RATE_RATIO, own.last(PaymentBenchMetrics.SUSTAINED) / rate);
        double warm = other.last(PaymentBenchMetrics.WARM);
        own.add(PaymentBenchMetrics.CHECKOUT_WARM, warm);
        own.add(PaymentBenchMetrics.CHECKOUT_WARM_RATIO, own.last(PaymentBenchMetrics.WARM) / warm);
        own.add(PaymentBenchMetrics.CHECKOUT_FINALITY, other.last(PaymentBenchMetrics.FINALITY_MEDIAN));
    }
}
