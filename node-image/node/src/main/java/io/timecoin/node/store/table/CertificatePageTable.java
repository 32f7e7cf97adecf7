package io.timecoin.node.store.table;

import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.codec.CertificatePage;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.db.RowWriter;
import java.util.List;
import java.util.Optional;

/** Stores and looks up {@link CertificatePage}s. One thread adds pages; any thread may read. */
public final class CertificatePageTable {
    private final RowReader rows;
    private long lastNumber;

    /** A one-page cache: certificates are mostly requested in the order of their creation. */
    private volatile Optional<Page> lastRead = Optional.empty();

    private record Page(long number, List<FinalityCertificate> certificates) {}

    public CertificatePageTable(RowReader rows) {
        this.rows = rows;
        this.lastNumber = RowNumbers.last(rows, Column.APPROVALS);
    }

    /**
     * Adds a page and returns its number.
     *
     * @param height the height of the next block
     */
    public long add(RowWriter writes, long height, List<FinalityCertificate> certificates) {
        lastNumber = RowNumbers.after(lastNumber, height);
        put(writes, lastNumber, certificates);
        return lastNumber;
    }

    public static void put(RowWriter writes, long number, List<FinalityCertificate> certificates) {
        writes.put(Column.APPROVALS, StoreCodec.key(number), CertificatePage.encode(certificates));
    }

    /** Finds a certificate in a page; empty if the page was pruned. */
    public Optional<FinalityCertificate> find(long number, Hash txid) {
        Optional<Page> page = lastRead.filter(known -> known.number() == number).or(() -> read(number));
        lastRead = page;
        return page.stream()
                .flatMap(found -> found.certificates().stream())
                .filter(certificate -> certificate.txid().equals(txid))
                .findFirst();
    }

    private Optional<Page> read(long number) {
        return rows.get(
                        Column.APPROVALS,
                        StoreCodec.key(number),
                        () -> "page " + number + " of certificates",
                        CertificatePage::decode)
                .map(certificates -> new Page(number, certificates));
    }
}
