package io.timecoin.operator.controller;

import io.timecoin.operator.controller.metrics.OperatorMetrics;
import io.timecoin.operator.controller.observe.Observer;
import io.timecoin.operator.platform.NodeClient;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Supplier;

/** Holds the long-lived dependencies that all reconciles share. */
record OperatorContext(
        Observer observer,
        NodeClient nodes,
        OperatorMetrics metrics,
        Caches caches,
        Clock clock,
        Supplier<Optional<String>> ownImage) {}
