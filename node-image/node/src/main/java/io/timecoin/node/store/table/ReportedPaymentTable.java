package io.timecoin.node.store.table;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.finality.api.ReportedPayment;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.db.RowWriter;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and writes {@link Column#REPORTED}: payments by txid, and an index by the parent that each awaits. */
public record ReportedPaymentTable(RowReader rows) {
    /** Key prefix, followed by the txid. The value is the transaction, its reporter and its awaited parent. */
    private static final Bytes PAYMENT = Bytes.of((byte) 0);

    /** Key prefix, followed by the awaited parent and the txid. The value is empty. */
    private static final Bytes BY_PARENT = Bytes.of((byte) 1);

    private static final Bytes END = Bytes.of((byte) 2);

    /** Sorts after every txid. */
    private static final Bytes LAST_TXID = Bytes.fromHex("ff".repeat(Hash.LENGTH + 1));

    public static void put(RowWriter writes, ReportedPayment payment) {
        Bytes value =
                new BincodeWriter()
                        .bytes(Bincode.encode(payment.transaction()))
                        .bytes(payment.reporter().bytes())
                        .raw(payment.awaited().bytes())
                        .toBytes();
        writes.put(Column.REPORTED, key(payment.txid()), value);
        writes.put(Column.REPORTED, indexKey(payment.awaited(), payment.txid()), Bytes.EMPTY);
    }

    public static void delete(RowWriter writes, Hash txid, Hash awaited) {
        writes.delete(Column.REPORTED, key(txid));
        writes.delete(Column.REPORTED, indexKey(awaited, txid));
    }

    public static void clear(RowWriter writes) {
        writes.deleteRange(Column.REPORTED, PAYMENT, END);
    }

    public Optional<ReportedPayment> find(Hash txid) {
        return rows.get(Column.REPORTED, key(txid), () -> "reported payment " + txid, ReportedPaymentTable::decode);
    }

    public Optional<Hash> next(Hash awaited, Hash after) {
        return firstTxid(
                LedgerCodec.after(indexKey(awaited, after)), BY_PARENT.concat(awaited.bytes()).concat(LAST_TXID));
    }

    /** Streams all payments, reading each one lazily. */
    public Stream<ReportedPayment> all() {
        return Stream.iterate(
                        firstTxid(PAYMENT, BY_PARENT),
                        Optional::isPresent,
                        last -> firstTxid(LedgerCodec.after(key(last.orElseThrow())), BY_PARENT))
                .flatMap(txid -> txid.flatMap(this::find).stream());
    }

    private Optional<Hash> firstTxid(Bytes from, Bytes to) {
        return rows.keys(Column.REPORTED, from, to, 1).stream()
                .map(key -> new Hash(key.slice(key.length() - Hash.LENGTH, key.length())))
                .findFirst();
    }

    private static ReportedPayment decode(Bytes value) {
        return BincodeReader.readAll(
                value,
                in -> new ReportedPayment(Bincode.decodeTransaction(in.bytes()), new PublicKey(in.bytes()), in.hash()));
    }

    private static Bytes key(Hash txid) {
        return PAYMENT.concat(txid.bytes());
    }

    private static Bytes indexKey(Hash awaited, Hash txid) {
        return BY_PARENT.concat(awaited.bytes()).concat(txid.bytes());
    }
}
