package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Discovers which addresses of a recovery phrase have received payments.
 *
 * @param progress receives progress messages
 */
public record AddressScan(WalletNode node, Consumer<String> progress) {
    /** The gap limit: the most consecutive unused addresses that a wallet issues, and that a restore scans past. */
    public static final int GAP = 10_000;

    /** Number of addresses per node request. */
    private static final int BATCH = 1_000;

    /** Lookahead of the quick check: the gap limit of BIP-44. */
    private static final int QUICK_GAP = 20;

    /**
     * The result of a scan.
     *
     * @param count the number of addresses up to the last used one, and at least as many as the wallet has
     * @param unused the addresses of the gap that follows them
     */
    record Result(int count, List<Address> unused) {}

    /**
     * Returns the number of addresses up to the last used one, and at least as many as the wallet has.
     *
     * @param gap the number of consecutive unused addresses that ends the scan
     */
    public int count(Wallet wallet, int gap) throws NodeException, InterruptedException {
        return scan(wallet, gap).count();
    }

    /**
     * Like {@link #count} with the full {@link #GAP}, but only if one of the next few addresses is used. This detects a
     * wallet restored from an old copy, and costs an up-to-date wallet one request.
     *
     * @param wanted the number of addresses about to be issued
     */
    public int countIfOutdated(Wallet wallet, int wanted) throws NodeException, InterruptedException {
        int quick = count(wallet, wanted + QUICK_GAP);
        return quick == wallet.derived() ? quick : count(wallet.withDerived(quick), Math.max(GAP, wanted));
    }

    Result scan(Wallet wallet, int gap) throws NodeException, InterruptedException {
        int count = wallet.derived();
        int from = count;
        List<Address> unused = new ArrayList<>();
        while (from < Math.min((long) count + gap, Wallet.MAX_ADDRESSES)) {
            int to = (int) Math.min(Math.min(from + BATCH, (long) count + gap), Wallet.MAX_ADDRESSES);
            progress.accept("scanning addresses " + (from + 1) + " to " + to);
            List<Address> batch = wallet.addresses(from, to);
            unused.addAll(batch);
            if (node.anyUsed(batch)) {
                int used = from + lastUsed(batch) + 1;
                unused.subList(0, used - count).clear();
                count = used;
            }
            from = to;
        }
        return new Result(count, List.copyOf(unused));
    }

    /** Whether a restore would still reach every address if the wallet had {@code count} of them. */
    public boolean reaches(Wallet wallet, int count) throws NodeException, InterruptedException {
        int lowest = count - 1 - GAP;
        if (lowest <= 0) {
            return true;
        }
        for (int to = wallet.derived(); to > lowest; to -= BATCH) {
            if (node.anyUsed(wallet.addresses(Math.max(lowest, to - BATCH), to))) {
                return true;
            }
        }
        return false;
    }

    /** Finds the last used address by binary search. The batch must contain one. */
    private int lastUsed(List<Address> batch) throws NodeException, InterruptedException {
        int low = 0;
        int high = batch.size();
        while (high - low > 1) {
            int middle = (low + high) / 2;
            if (node.anyUsed(batch.subList(middle, high))) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
