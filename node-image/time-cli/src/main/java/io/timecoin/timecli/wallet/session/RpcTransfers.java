package io.timecoin.timecli.wallet.session;

import io.timecoin.api.Calls;
import io.timecoin.api.Results;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.api.WalletCalls;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutputOwner;
import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Hash;
import io.timecoin.wallet.DepositCursor;
import io.timecoin.wallet.Recipient;
import io.timecoin.wallet.WalletNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the transactions among which a wallet looks for an earlier payment of an ID. */
record RpcTransfers(RpcClient client) {
    /** See {@link WalletNode#unconfirmedTo}. */
    List<WalletNode.Transfer> unconfirmedTo(Set<Address> recipients) throws RpcException, InterruptedException {
        Optional<List<WalletCalls.MempoolPayment>> listed = client.callIfSupported(WalletCalls.mempool(recipients));
        if (listed.isEmpty()) {
            return oneByOne(recipients);
        }
        return listed.get().stream()
                .map(one ->
                        transfer(
                                one.txid(),
                                OptionalLong.empty(),
                                one.fee(),
                                one.senders(),
                                List.of(),
                                paid(one.received())))
                .toList();
    }

    /** A node before release 1.7.0 cannot filter its mempool. */
    private List<WalletNode.Transfer> oneByOne(Set<Address> recipients) throws RpcException, InterruptedException {
        NetworkType network = recipients.iterator().next().network();
        List<WalletNode.Transfer> found = new ArrayList<>();
        for (var entry : client.call(WalletCalls.mempoolFees()).entrySet()) {
            client.find(Calls.transaction(entry.getKey()))
                    .map(Results.KnownTransaction::transaction)
                    .map(transaction ->
                            transfer(
                                    entry.getKey(),
                                    OptionalLong.empty(),
                                    entry.getValue(),
                                    senders(transaction, network),
                                    List.of(),
                                    paid(transaction, recipients, network)))
                    .filter(transfer -> !transfer.received().isEmpty())
                    .ifPresent(found::add);
        }
        return found;
    }

    /** See {@link WalletNode#transfersBefore}. */
    WalletNode.TransferPage before(Collection<Address> addresses, Optional<DepositCursor> before, int limit)
            throws RpcException, InterruptedException {
        WalletCalls.TransferPage page =
                new TransferReader(client, addresses)
                        .before(before.map(at -> new WalletCalls.Cursor(at.height(), at.position())), limit);
        return new WalletNode.TransferPage(
                page.transfers().stream()
                        .map(one ->
                                transfer(
                                        one.txid(),
                                        OptionalLong.of(one.cursor().height()),
                                        one.fee(),
                                        one.senders(),
                                        one.recipients(),
                                        paid(one.received())))
                        .toList(),
                page.cursor().filter(_ -> page.more()).map(RpcWalletNode::cursor),
                page.completeFrom() == 0);
    }

    private static WalletNode.Transfer transfer(
            Hash txid,
            OptionalLong height,
            Optional<Long> fee,
            List<Address> senders,
            List<Address> others,
            List<Recipient> received) {
        Set<Address> recipients =
                Stream.concat(others.stream(), received.stream().map(Recipient::address)).collect(Collectors.toSet());
        return new WalletNode.Transfer(txid, height, fee, senders, recipients, received);
    }

    private static List<Recipient> paid(List<WalletCalls.Received> outputs) {
        return outputs.stream().map(output -> new Recipient(output.address(), output.units())).toList();
    }

    private static List<Recipient> paid(Transaction transaction, Set<Address> recipients, NetworkType network) {
        List<Recipient> paid = new ArrayList<>();
        for (TxOutput output : transaction.outputs()) {
            OutputOwner.of(output.scriptPubkey(), network)
                    .filter(recipients::contains)
                    .ifPresent(owner -> paid.add(new Recipient(owner, output.value())));
        }
        return paid;
    }

    private static List<Address> senders(Transaction transaction, NetworkType network) {
        return transaction.inputs().stream()
                .flatMap(input -> SpendProof.parse(input.scriptSig()).stream())
                .map(SpendProof::key)
                .distinct()
                .map(key -> Address.of(key, network))
                .toList();
    }
}
