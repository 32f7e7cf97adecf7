package io.timecoin.node.store.backup;

import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.StoreFiles;
import io.timecoin.node.store.codec.CertificatePage;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads all rows of a closed store, to compare it with another. Where a certificate is kept does not count. */
final class StoreRows {
    private StoreRows() {}

    static Map<Column, Map<Bytes, Bytes>> of(Path directory) {
        try (Database database = StoreFiles.openForReading(directory)) {
            Map<Column, Map<Bytes, Bytes>> all = new EnumMap<>(Column.class);
            for (Column column : Column.values()) {
                Map<Bytes, Bytes> rows = new TreeMap<>();
                for (Database.Row row : raw(database, column)) {
                    rows.putAll(normalized(column, row));
                }
                all.put(column, rows);
            }
            return all;
        }
    }

    static List<Database.Row> raw(Database database, Column column) {
        return database.rows().scan(column, Bytes.EMPTY, Bytes.EMPTY, Integer.MAX_VALUE);
    }

    private static Map<Bytes, Bytes> normalized(Column column, Database.Row row) {
        return switch (column) {
            case APPROVALS ->
                    CertificatePage.decode(row.value()).stream()
                            .collect(Collectors.toMap(one -> one.txid().bytes(), FinalityCertificate::toBytes));
            case PLACES -> Map.of(row.key(), row.value().slice(0, LedgerCodec.LOCATION_BYTES));
            case UNDO ->
                    LedgerCodec.toUndo(row.value()).stream()
                            .collect(
                                    Collectors.toMap(
                                            spent -> row.key().concat(Bincode.encode(spent.outpoint())),
                                            Bincode::encode));
            default -> Map.of(row.key(), row.value());
        };
    }
}
