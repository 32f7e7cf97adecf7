package io.timecoin.tools.bench;

import static io.timecoin.tools.bench.Aim.atLeast;
import static io.timecoin.tools.bench.Aim.atMost;
import static io.timecoin.tools.bench.Aim.none;
import static io.timecoin.tools.bench.Measure.TIMES;

/** Defines the metrics of the payment benchmark. */
final class MoneyMeasures {
    static final Measure FINALITY_MEDIAN =
            new Measure("finality at the client at 100 a second, median", "ms", atMost(7));
    static final Measure FINALITY_LATE =
            new Measure("finality at the client at 100 a second, 99 %", "ms", atMost(25));
    static final Measure SUSTAINED =
            new Measure("final a second, as many as go", "/s", atLeast(1_500));
    static final Measure FINALITY_SPREAD =
            new Measure("finality at 100 a second, 99 % over median", TIMES, atMost(4));
    static final Measure OVERLOAD_FINAL =
            new Measure("finality at the client then, 99 %", "ms", atMost(2_000));
    static final Measure OVERLOAD_BUSY =
            new Measure("time to BUSY then, 99 %", "ms", atMost(2_000));
    static final Measure OVERLOAD_REFUSED =
            new Measure("answered BUSY when offered twice as many", "%", none());
    static final Measure OVERLOAD_MISSED_SLOTS = new Measure("slots missed then", "", atMost(0));
    static final Measure CHECKS =
            new Measure("signature checks of a node, of one core", "%", none());
    static final Measure CORE =
            new Measure("owner thread of a node without its checks", "%", none());
    static final Measure DISK = new Measure("synced writes of a node, of the time", "%", none());
    static final Measure PARSING = new Measure("reading lines of peers, of one core", "%", none());
    static final Measure PROCESSOR = new Measure("a node in all, of one core", "%", none());
    static final Measure GENERATOR = new Measure("the maker of the load, of one core", "%", none());
    static final Measure BURST = new Measure("final of a burst of 10,000", "", atLeast(10_000));
    static final Measure CUT = new Measure("connections lost in the burst", "", atMost(0));
    static final Measure LOST = new Measure("accepted spends that were lost", "", atMost(0));
    static final Measure DOUBLE_SPENT = new Measure("double spends that succeeded", "", atMost(0));
    static final Measure MISSED_SLOTS = new Measure("slots missed under load", "", atMost(0));
    static final Measure MEMORY =
            new Measure("resident memory of a node after the load", "MB", atMost(300));
    static final Measure MEMORY_PEAK =
            new Measure("resident memory of a node at its peak", "MB", atMost(300));
    static final Measure MEMORY_AFTER_LOAD =
            new Measure("resident memory of a node a minute after the load", "MB", atMost(160));
    static final Measure MEMORY_WITH_COINS =
            new Measure("resident memory of a node with a million coins", "MB", atMost(180));
    static final Measure MEMORY_AT_REST =
            new Measure("the same when the node has come to rest", "MB", atMost(180));
    static final Measure SNAPSHOT_EXPORT =
            new Measure("snapshot of a million coins, export while the node runs", "s", atMost(20));
    static final Measure SNAPSHOT_VERIFY = new Measure("that snapshot verified", "s", none());
    static final Measure SNAPSHOT_IMPORT = new Measure("that snapshot imported", "s", atMost(20));
    static final Measure SNAPSHOT = new Measure("that snapshot in all", "s", atMost(30));
    static final Measure PEER_RATE = new Measure("the peer: committed a second", "/s", none());
    static final Measure PEER_LATENCY =
            new Measure("the peer: from sending to commit at a low rate, median", "ms", none());
    static final Measure RATE_RATIO =
            new Measure("final a second, of the peer's in the same round", TIMES, atLeast(1));
    static final Measure LATENCY_RATIO =
            new Measure("finality, median, of the peer's in the same round", TIMES, atMost(1));

    private MoneyMeasures() {}
}
