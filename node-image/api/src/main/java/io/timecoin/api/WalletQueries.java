package io.timecoin.api;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.RuleSet;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Queries that take several calls. */
public final class WalletQueries {
    /** Each counts for four seconds, so this is an hour: years of rewards on a slow disk. */
    private static final int MAX_COUNTING_CALLS = 900;

    /**
     * Short, because a node counts an address's coins only during a call. But it answers at once while another client
     * waits for the scan of all coins.
     */
    private static final Duration COUNTING_PAUSE = Duration.ofMillis(100);

    private WalletQueries() {}

    /** Asks a node something. */
    @FunctionalInterface
    public interface Query<T> {
        T run() throws RpcException, InterruptedException;
    }

    /** Reads one page of a list. */
    @FunctionalInterface
    public interface PageReader<T> {
        /** Returns the page that follows an element, or the first page. */
        List<T> after(Optional<T> last) throws RpcException, InterruptedException;
    }

    /** Reads pages until one is not full, and passes on each element in order. */
    public static <T> void readPages(int pageSize, PageReader<T> reader, Consumer<T> action)
            throws RpcException, InterruptedException {
        List<T> page = reader.after(Optional.empty());
        page.forEach(action);
        while (page.size() == pageSize) {
            page = reader.after(Optional.of(page.getLast()));
            page.forEach(action);
        }
    }

    /**
     * Returns the totals of addresses; empty if its {@code rpc.methods} leaves the method out. It waits while the node
     * counts their coins.
     *
     * @param progress receives the node's report on each unfinished count
     */
    public static Optional<WalletCalls.Summary> summary(
            RpcClient node, Collection<Address> owners, Consumer<String> progress)
            throws RpcException, InterruptedException {
        return untilCounted(() -> node.callIfSupported(WalletCalls.summary(owners)), progress);
    }

    /**
     * Repeats a query for as long as the node answers that it has counted only a part of the coins.
     *
     * @param progress receives the node's report on each unfinished count
     */
    public static <T> T untilCounted(Query<T> query, Consumer<String> progress)
            throws RpcException, InterruptedException {
        for (int calls = 1; ; calls++) {
            try {
                return query.run();
            } catch (RpcException e) {
                if (e.percentDone().isEmpty() || calls == MAX_COUNTING_CALLS) {
                    throw e;
                }
                progress.accept("the node counts the coins: " + e.percentDone().getAsInt() + " %");
                Thread.sleep(COUNTING_PAUSE);
            }
        }
    }

    /** Returns the rule set in force, or the newest known one if that is newer still: it accepts the same payments. */
    public static RuleSet ruleSet(RpcClient node) throws RpcException, InterruptedException {
        return RuleSet.of(node.call(Calls.rules()).inForce()).orElse(RuleSet.NEWEST);
    }
}
