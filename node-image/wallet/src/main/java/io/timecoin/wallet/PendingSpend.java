package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A signed transaction, recorded in the wallet before its first submission. Its inputs stay reserved until it is final
 * or can never become final, because signing two spends of one coin may freeze it (finality.md). Resubmitting it is
 * always safe.
 *
 * @param signedAt seconds since 1970
 */
public record PendingSpend(Transaction transaction, long signedAt) {
    public Hash txid() {
        return transaction.txid();
    }

    /** Returns the inputs of these transactions, each with the address that signed for it. */
    static Map<OutPoint, Address> inputs(List<PendingSpend> spends, NetworkType network) {
        Map<PublicKey, Address> addresses = new HashMap<>();
        Map<OutPoint, Address> inputs = new LinkedHashMap<>();
        for (PendingSpend spend : spends) {
            for (TxInput input : spend.transaction().inputs()) {
                SpendProof.parse(input.scriptSig())
                        .map(proof -> addresses.computeIfAbsent(proof.key(), key -> Address.of(key, network)))
                        .ifPresent(owner -> inputs.put(input.previousOutput(), owner));
            }
        }
        return inputs;
    }
}
