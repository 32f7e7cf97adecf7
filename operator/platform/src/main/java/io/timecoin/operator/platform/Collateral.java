package io.timecoin.operator.platform;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MembershipRecord;
import io.timecoin.wallet.Coin;
import java.util.Optional;

/**
 * The output with which the {@link Registrar} has registered a masternode. Its value is 0 for tier Free.
 *
 * @param payer the address of the funding key
 */
record Collateral(Member member, Coin coin, Address payer) {
    /** Returns the collateral of a registration; empty for a deregistration. */
    static Optional<Collateral> lockedBy(Transaction transaction, NetworkType network) {
        TxOutput output = transaction.outputs().getFirst();
        return MembershipRecord.parse(output.scriptPubkey(), network).orElse(null)
                        instanceof MembershipRecord.Join(Member member, Address owner, _)
                ? Optional.of(
                        new Collateral(
                                member,
                                new Coin(outpoint(transaction.txid()), output.value(), owner),
                                payer(transaction, network)))
                : Optional.empty();
    }

    private static Address payer(Transaction transaction, NetworkType network) {
        return Address.of(SpendProof.parse(transaction.inputs().getFirst().scriptSig()).orElseThrow().key(), network);
    }

    /** Whether a collateral address owns it instead of the funding key. */
    boolean isCold() {
        return !coin.owner().equals(payer);
    }

    Hash txid() {
        return coin.outpoint().txid();
    }

    /** Returns where a registration has its collateral. */
    static OutPoint outpoint(Hash registration) {
        return new OutPoint(registration, 0);
    }
}
