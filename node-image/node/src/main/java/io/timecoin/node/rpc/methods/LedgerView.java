package io.timecoin.node.rpc.methods;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.OutputOwner;
import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.finality.api.PendingView;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MembershipRecord;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Provides a view of outputs and transactions that overlays the mempool on the chain. */
public record LedgerView(NodeQuery node) {
    /** A transaction in a block. */
    record Confirmed(Transaction transaction, Block block) {}

    /**
     * Streams a consistent snapshot of the addresses' outputs that no final transaction spends.
     *
     * @param after the last output of the previous page
     */
    <T> T outputs(
            Set<String> addresses,
            Optional<OutPoint> after,
            Function<Stream<OwnedOutputs.Owned>, T> use)
            throws InterruptedException {
        List<PendingView> pending = node.finality(finality -> finality.contents().pending());
        Set<OutPoint> collateral = node.collateral();
        return node.ledger()
                .withSnapshot(money ->
                        use.apply(
                                new OwnedOutputs(
                                                money,
                                                addresses,
                                                pending,
                                                collateral,
                                                node.genesis().type())
                                        .after(after)));
    }

    /** Returns the distinct addresses that signed these inputs. */
    public static Stream<String> senders(Stream<TxInput> inputs, NetworkType network) {
        return inputs.flatMap(input -> SpendProof.parse(input.scriptSig()).stream())
                .map(SpendProof::key)
                .distinct()
                .map(key -> Address.of(key, network).toString());
    }

    /** Returns the masternode that an output with this script registers, if any. */
    static Optional<Member> registered(Bytes script, NetworkType network) {
        return MembershipRecord.parse(script, network).orElse(null)
                        instanceof MembershipRecord.Join join
                ? Optional.of(join.member())
                : Optional.empty();
    }

    /** Returns the transaction at a position in the chain; empty if this node does not have the block. */
    Optional<Confirmed> at(TransactionLocation location) throws InterruptedException {
        return node.block(location.height())
                .map(CertifiedBlock::block)
                .map(block -> new Confirmed(block.transactions().get(location.index()), block));
    }

    /** Returns the amount that a transaction pays to an address, in units of 10^-8 TIME. */
    static long received(Transaction transaction, String address) {
        return transaction.outputs().stream()
                .filter(output -> isOf(output.scriptPubkey(), address))
                .mapToLong(TxOutput::value)
                .sum();
    }

    private static boolean isOf(Bytes scriptPubkey, String address) {
        return OutputOwner.account(scriptPubkey).equals(Bytes.utf8(address));
    }

    /** Returns the amount that a confirmed transaction spends from an address, in units of 10^-8 TIME. */
    static long spent(BlockReader.Confirmed confirmed, String address) {
        return confirmed.transaction().spends().stream()
                .flatMap(input -> Stream.ofNullable(confirmed.spent().get(input)))
                .filter(utxo -> isOf(utxo.scriptPubkey(), address))
                .mapToLong(Utxo::value)
                .sum();
    }
}
