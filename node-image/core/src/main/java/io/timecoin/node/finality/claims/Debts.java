package io.timecoin.node.finality.claims;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The payments that this node has approved, carries or knows to be final in the current voter set, and that it has not
 * seen in a block. A closing block must hold them. They are listed here because the mempool may lack some, and the
 * store may have any number of dead claims beside them.
 */
final class Debts {
    private final Map<Hash, Transaction> all = new LinkedHashMap<>();
    private final Map<Hash, Transaction> uncertified = new LinkedHashMap<>();

    void add(Transaction payment, boolean isCertified) {
        all.put(payment.txid(), payment);
        if (isCertified) {
            uncertified.remove(payment.txid());
        } else {
            uncertified.put(payment.txid(), payment);
        }
    }

    void remove(Hash txid) {
        all.remove(txid);
        uncertified.remove(txid);
    }

    void clear() {
        all.clear();
        uncertified.clear();
    }

    boolean contains(Hash txid) {
        return all.containsKey(txid);
    }

    Stream<Transaction> all() {
        return all.values().stream();
    }

    Stream<Transaction> uncertified() {
        return uncertified.values().stream();
    }
}
