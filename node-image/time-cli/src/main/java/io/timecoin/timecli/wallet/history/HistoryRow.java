package io.timecoin.timecli.wallet.history;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Amounts;
import io.timecoin.node.chain.Address;
import io.timecoin.node.crypto.Hash;
import io.timecoin.wallet.AddressBook;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Describes a transaction's effect on the wallet, as one row of the history.
 *
 * @param time the time of a scheduled block, and otherwise the signing time; empty if the node has pruned the block
 * @param state as {@code gettransaction} reports it
 * @param change empty if the node has pruned the data needed to compute it
 * @param counterparties the recipients or the senders
 * @param note describes coins that the transaction has locked or frozen; otherwise empty
 */
record HistoryRow(
        Hash txid,
        Optional<Instant> time,
        String state,
        Optional<Change> change,
        List<Address> counterparties,
        String note) {
    static final List<String> COLUMNS =
            List.of("time", "state", "received", "sent", "fee", "with", "label", "txid", "note");

    /**
     * Holds amounts in units of 10^-8 TIME.
     *
     * @param sent the amount paid to others, without the fee
     * @param fee the fee, if the wallet paid it
     */
    record Change(long received, long sent, long fee) {
        /** Computes the amounts from the sums of the wallet's outputs and inputs. */
        static Change of(long outputs, long inputs, long fee) {
            long gain = outputs - inputs + fee;
            return new Change(Math.max(0, gain), Math.max(0, -gain), fee);
        }
    }

    HistoryRow {
        counterparties = List.copyOf(counterparties);
    }

    ObjectNode toJson(AddressBook book) {
        ObjectNode json =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("time", time.map(Instant::toString).orElse(null))
                        .put("state", state)
                        .put("received", decimal(Change::received).orElse(null))
                        .put("sent", decimal(Change::sent).orElse(null))
                        .put("fee", decimal(Change::fee).orElse(null));
        var with = json.putArray("with");
        counterparties.forEach(address -> with.add(address.toString()));
        return json.put("label", label(book)).put("txid", txid.toHex()).put("note", note);
    }

    /** Returns one cell for each of {@link #COLUMNS}; unknown values are empty. */
    List<String> cells(AddressBook book) {
        return List.of(
                time.map(Instant::toString).orElse(""),
                state,
                text(Change::received),
                text(Change::sent),
                text(Change::fee),
                String.join(" ", counterparties.stream().map(Address::toString).toList()),
                label(book),
                txid.toHex(),
                note);
    }

    /** Returns the labels of the counterparties. */
    private String label(AddressBook book) {
        return counterparties.stream()
                .flatMap(address -> book.label(address).stream())
                .collect(Collectors.joining(", "));
    }

    private Optional<BigDecimal> decimal(ToLongFunction<Change> part) {
        return change.map(known -> Amounts.decimal(part.applyAsLong(known)));
    }

    private String text(ToLongFunction<Change> part) {
        return change.map(known -> Amounts.text(part.applyAsLong(known))).orElse("");
    }
}
