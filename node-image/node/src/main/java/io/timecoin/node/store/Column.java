package io.timecoin.node.store;

import java.util.List;

/** The column families of the store. Names are on disk and never change their meaning. */
enum Column {
    /** Format, genesis, key and head. RocksDB always makes a family of this name. */
    META("default"),
    /** Height, big-endian so that keys sort by it, to the block in bincode. */
    BLOCKS("blocks"),
    /** Height, big-endian, to the commit certificate. */
    CERTIFICATES("certificates"),
    /** Outpoint in bincode to the UTXO in bincode. */
    UTXOS("utxos"),
    /** What the key has signed at the height being decided and in a recovery, and until when it abstains from approvals. */
    CONSENSUS("consensus"),
    /** Script with its length, then outpoint, to nothing: the unspent outputs of an owner. */
    OWNERS("owners"),
    /** Format 1: txid to the height and index in its block. */
    TRANSACTIONS("transactions"),
    /** Format 1: script with its length, height and index to the txid: what an owner paid or received. */
    HISTORY("history"),
    /** Format 1: outpoint to the transaction that spent it, height and time. */
    SPENT("spent"),
    /** Height, big-endian, to the outputs that the block spent: with them its effects can be undone. */
    UNDO("undo"),
    /** Outpoint to the only transaction that this node approves for it, unless the journal has a newer lock. Kept until it is spent. */
    LOCKS("locks"),
    /** Txid to a transaction that this node has approved, and that is neither in a block nor in the journal. */
    PENDING("pending"),
    /** {@link ReportedRows Payments} that lock reports name and that are not locked. Older versions ignore them. */
    REPORTED("reported"),
    /** Txid to a certificate of finality that is neither in the journal nor found through {@link #PLACES}. */
    FINALITY("finality"),
    /** Heights, big-endian, of the blocks that changed anything about the masternodes, to nothing. */
    CHANGES("membership-changes"),
    /** Key of a masternode and the kind of its fault to the newest proof of it. */
    EVIDENCE("evidence"),
    /** Hash of a block to its height, big-endian. */
    HASHES("block-hashes"),
    /** {@link RowNumbers Number} to the {@link JournalEntry entries} of one write. */
    JOURNAL("journal"),
    /** {@link RowNumbers Number} to a {@link CertificatePage}. */
    APPROVALS("approvals"),
    /** The start of a txid to the height and index in its block, and the page with its certificate. */
    PLACES("places"),
    /** The start of a txid and an output's index to the height and index of the transaction that spent it. */
    SPENDERS("spenders"),
    /** Hash of an owner, height and index to nothing: what the owner paid or received. */
    OWNER_HISTORY("owner-history");

    private final String familyName;

    Column(String familyName) {
        this.familyName = familyName;
    }

    String familyName() {
        return familyName;
    }

    /** What follows from the blocks and can be made anew from them. */
    static List<Column> derived() {
        return List.of(
                UTXOS,
                OWNERS,
                TRANSACTIONS,
                HISTORY,
                SPENT,
                UNDO,
                CHANGES,
                HASHES,
                PLACES,
                SPENDERS,
                OWNER_HISTORY);
    }

    /** Where format 2 finds the payments and outputs that clients ask for. */
    static List<Column> indexes() {
        return List.of(OWNERS, PLACES, SPENDERS, OWNER_HISTORY);
    }

    /** What the key has signed, besides the journal: no reset and no rebuild may lose it. */
    static List<Column> promises() {
        return List.of(CONSENSUS, LOCKS, PENDING);
    }
}
