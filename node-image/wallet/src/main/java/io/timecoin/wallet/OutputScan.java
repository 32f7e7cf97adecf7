package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Hash;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Lists the outputs of any number of addresses a page at a time, so that no caller has to hold them all. */
final class OutputScan {
    /** Outputs in each page after the first: the most that a node returns. */
    private static final int FULL_PAGE = 10_000;

    /** Outputs in a page that looks for given coins. Coins that were listed together are found together. */
    private static final int SEARCH_PAGE = 500;

    private final WalletNode node;
    private final Consumer<String> progress;
    private final Deque<List<Address>> batches;
    private Optional<OutPoint> last = Optional.empty();
    private long listed;

    OutputScan(WalletNode node, Collection<Address> owners, Consumer<String> progress) {
        this.node = node;
        this.progress = progress;
        this.batches = new ArrayDeque<>(batches(owners));
    }

    /** Splits addresses into the largest groups that one query takes. */
    static List<List<Address>> batches(Collection<Address> owners) {
        return owners.stream().gather(Gatherers.windowFixed(WalletNode.MAX_OWNERS)).toList();
    }

    boolean hasNext() {
        return !batches.isEmpty();
    }

    /** Returns the next page, which may be empty. The first is small, because most callers need no other. */
    List<WalletNode.Output> next() throws NodeException, InterruptedException {
        if (listed > 0) {
            progress.accept("listing coins: " + listed + " so far");
        }
        int limit = listed < LargestCoins.FIRST_PAGE ? LargestCoins.FIRST_PAGE : FULL_PAGE;
        WalletNode.OutputPage page = node.outputsAfter(batches.getFirst(), last, limit);
        listed += page.outputs().size();
        if (page.more()) {
            last = Optional.of(page.outputs().getLast().coin().outpoint());
        } else {
            last = Optional.empty();
            batches.removeFirst();
        }
        return page.outputs();
    }

    /**
     * Returns those of the given outputs that no final transaction spends. It skips the outputs between them, so its
     * cost does not depend on how many others their owners have.
     *
     * @param wanted the outputs, each with its owner
     */
    static List<WalletNode.Output> find(WalletNode node, Map<OutPoint, Address> wanted)
            throws NodeException, InterruptedException {
        List<WalletNode.Output> found = new ArrayList<>();
        for (List<Address> batch : batches(new LinkedHashSet<>(wanted.values()))) {
            Set<Address> owners = Set.copyOf(batch);
            NavigableSet<OutPoint> open =
                    wanted.keySet().stream()
                            .filter(outpoint -> owners.contains(wanted.get(outpoint)))
                            .collect(Collectors.toCollection(TreeSet::new));
            Optional<OutPoint> after = before(open.first().txid());
            while (true) {
                WalletNode.OutputPage page = node.outputsAfter(batch, after, SEARCH_PAGE);
                for (WalletNode.Output output : page.outputs()) {
                    if (open.remove(output.coin().outpoint())) {
                        found.add(output);
                    }
                }
                if (!page.more()) {
                    break;
                }
                OutPoint reached = page.outputs().getLast().coin().outpoint();
                open.headSet(new OutPoint(reached.txid(), 0)).clear();
                if (open.isEmpty()) {
                    break;
                }
                Hash next = open.first().txid();
                after = next.equals(reached.txid()) ? Optional.of(reached) : before(next);
            }
        }
        return found;
    }

    /** Returns a position behind every output of a lower transaction ID; empty for the lowest ID. */
    private static Optional<OutPoint> before(Hash txid) {
        if (txid.equals(Hash.ZERO)) {
            return Optional.empty();
        }
        BigInteger previous = new BigInteger(1, txid.bytes().toArray()).subtract(BigInteger.ONE);
        return Optional.of(new OutPoint(Hash.fromHex("%064x".formatted(previous)), -1));
    }
}
