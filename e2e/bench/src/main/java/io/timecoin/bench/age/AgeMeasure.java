package io.timecoin.bench.age;

/** What the benchmark measures, in the order of its report, and how each cost may grow with the chain. */
public enum AgeMeasure {
    START("start", Growth.CONSTANT),
    SYNC("sync", Growth.LINEAR),
    REBUILD("rebuild", Growth.LINEAR),
    BACKUP("backup", Growth.LINEAR),
    RESTORE("restore", Growth.LINEAR),
    SNAPSHOT_EXPORT("snapshot export", Growth.LINEAR),
    SNAPSHOT_IMPORT("snapshot import", Growth.LINEAR),
    FIRST_GETBALANCE("getbalance, first", Growth.LINEAR),
    REPEATED_GETBALANCE("getbalance, repeated", Growth.CONSTANT),
    WALLET_BALANCE("wallet balance", Growth.CONSTANT),
    SEND("send", Growth.CONSTANT),
    SMALL_SEND("send from 100 coins", Growth.CONSTANT),
    BLOCKS_PAGE("explorer, blocks", Growth.CONSTANT),
    BLOCK_PAGE("explorer, a block", Growth.CONSTANT),
    TRANSACTION_PAGE("explorer, a transaction", Growth.CONSTANT),
    ADDRESS_PAGE("explorer, an address", Growth.CONSTANT);

    final String title;
    final Growth allowed;

    AgeMeasure(String title, Growth allowed) {
        this.title = title;
        this.allowed = allowed;
    }
}
