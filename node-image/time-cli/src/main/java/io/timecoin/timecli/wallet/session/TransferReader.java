package io.timecoin.timecli.wallet.session;

import io.timecoin.api.Call;
import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.api.WalletCalls;
import io.timecoin.node.chain.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the transfers of any number of addresses in pages, merging a transaction that spans several batches. */
public final class TransferReader {
    private final RpcClient node;
    private final Collection<Address> addresses;
    private final Consumer<String> progress;
    private final NavigableMap<WalletCalls.Cursor, WalletCalls.Transfer> found = new TreeMap<>();
    private long completeFrom;

    /** Creates a reader for one query. */
    public TransferReader(
            RpcClient node, Collection<Address> addresses, Consumer<String> progress) {
        this.node = node;
        this.addresses = addresses;
        this.progress = progress;
    }

    /** The newest transfers of a period, newest first. */
    public List<WalletCalls.Transfer> newest(TimeRange period, int limit)
            throws RpcException, InterruptedException {
        // One starting point for all batches, or a new block would be seen by some of them only.
        Optional<WalletCalls.Cursor> top =
                Optional.of(new WalletCalls.Cursor(node.call(Calls.blockCount()) + 1, 0));
        int pageSize =
                period.to().isPresent()
                        ? WalletCalls.MAX_TRANSFERS
                        : Math.min(limit, WalletCalls.MAX_TRANSFERS);
        for (List<Address> batch : RpcWalletNode.batches(addresses)) {
            Optional<WalletCalls.Cursor> cursor = top;
            int kept = 0;
            boolean more = true;
            while (more && kept < limit) {
                WalletCalls.TransferPage page =
                        page(WalletCalls.transfers(batch, cursor, pageSize, true));
                List<WalletCalls.Transfer> wanted =
                        page.transfers().stream()
                                .filter(one -> period.contains(one.time()))
                                .toList();
                wanted.forEach(this::add);
                kept += wanted.size();
                cursor = page.cursor();
                more = page.more() && !period.startsAfter(page.transfers().getLast().time());
            }
        }
        return found.reversed().values().stream().limit(limit).toList();
    }

    /** Everything after a cursor, oldest first, with the cursor to continue from. */
    WalletCalls.TransferPage after(Optional<WalletCalls.Cursor> start)
            throws RpcException, InterruptedException {
        List<WalletCalls.Cursor> ends = new ArrayList<>();
        for (List<Address> batch : RpcWalletNode.batches(addresses)) {
            Optional<WalletCalls.Cursor> cursor = start;
            WalletCalls.TransferPage page;
            do {
                page = page(WalletCalls.transfers(batch, cursor, WalletCalls.MAX_TRANSFERS, false));
                page.transfers().forEach(this::add);
                cursor = page.cursor();
            } while (page.more());
            ends.add(cursor.orElse(new WalletCalls.Cursor(0, 0)));
        }
        // Later batches may have seen a newer block, which is left for the next query.
        WalletCalls.Cursor end = Collections.min(ends);
        return new WalletCalls.TransferPage(
                List.copyOf(found.headMap(end, true).values()),
                Optional.of(end),
                false,
                completeFrom);
    }

    /** Transfers below this height may be missing on the node. */
    public long completeFrom() {
        return completeFrom;
    }

    private WalletCalls.TransferPage page(Call<WalletCalls.TransferPage> call)
            throws RpcException, InterruptedException {
        if (!found.isEmpty()) {
            progress.accept("reading the history: " + found.size() + " transactions so far");
        }
        WalletCalls.TransferPage page = node.call(call);
        completeFrom = page.completeFrom();
        return page;
    }

    private void add(WalletCalls.Transfer transfer) {
        found.merge(
                transfer.cursor(),
                transfer,
                (one, other) ->
                        new WalletCalls.Transfer(
                                one.cursor(),
                                one.txid(),
                                one.time(),
                                one.fee(),
                                one.spent().flatMap(part -> other.spent().map(rest -> part + rest)),
                                Stream.concat(one.received().stream(), other.received().stream())
                                        .toList(),
                                one.senders(),
                                one.recipients().isEmpty()
                                        ? other.recipients()
                                        : one.recipients()));
    }
}
