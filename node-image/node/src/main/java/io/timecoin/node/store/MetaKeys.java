package io.timecoin.node.store;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.db.Column;

/** The keys in {@link Column#META} that describe the stored chain. They are on disk and never change meaning. */
public final class MetaKeys {
    static final Bytes HEAD = Bytes.utf8("head");

    /** Written with the head, and absent unless it carries fees. Release 1.7.0 can then still read the head. */
    static final Bytes CARRIED_FEES = Bytes.utf8("carried-fees");

    /** The membership after the head; absent while it is the genesis membership. */
    public static final Bytes MEMBERSHIP = Bytes.utf8("membership");

    /** The height up to which the columns derived from blocks are complete. */
    static final Bytes INDEXED = Bytes.utf8("indexed");

    static final Bytes BASE_HEIGHT = Bytes.utf8("begins");
    static final Bytes PRUNED_BELOW = Bytes.utf8("pruned-below");
    static final Bytes REBUILT_FOR = Bytes.utf8("rebuilt-for");
    static final Bytes MISSED_SLOTS = Bytes.utf8("missed-slots");
    static final Bytes ABSENCES = Bytes.utf8("absences");

    private MetaKeys() {}
}
