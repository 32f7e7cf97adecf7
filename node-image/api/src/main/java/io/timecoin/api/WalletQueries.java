package io.timecoin.api;

import io.timecoin.node.chain.RuleSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Queries that take several calls, or need a fallback for older nodes. */
public final class WalletQueries {
    private WalletQueries() {}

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

    /** Returns the active rule set. If the node reports none, returns the first, whose fee suffices on any chain. */
    public static RuleSet ruleSet(RpcClient node) throws RpcException, InterruptedException {
        return node.callIfSupported(Calls.rules())
                .map(rules -> RuleSet.of(rules.inForce()).orElse(RuleSet.NEWEST))
                .orElse(RuleSet.FIRST);
    }
}
