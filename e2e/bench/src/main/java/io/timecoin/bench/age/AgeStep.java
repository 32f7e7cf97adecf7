package io.timecoin.bench.age;

/** The steps that {@code --only} selects. Most have several measurements. */
public enum AgeStep {
    START,
    SYNC,
    REBUILD,
    BACKUP,
    RESTORE,
    SNAPSHOT,
    GETBALANCE,
    WALLET,
    SEND,
    EXPLORER;

    /** Whether it verifies the signatures of old blocks. */
    public boolean verifiesSignatures() {
        return switch (this) {
            case SYNC, BACKUP, RESTORE, SNAPSHOT -> true;
            case START, REBUILD, GETBALANCE, WALLET, SEND, EXPLORER -> false;
        };
    }

    /** Whether it is a client of the running voters. */
    boolean needsVoters() {
        return switch (this) {
            case GETBALANCE, WALLET, SEND, EXPLORER -> true;
            case START, SYNC, REBUILD, BACKUP, RESTORE, SNAPSHOT -> false;
        };
    }
}
