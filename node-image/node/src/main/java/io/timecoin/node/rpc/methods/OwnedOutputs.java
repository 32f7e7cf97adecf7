package io.timecoin.node.rpc.methods;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.OutputOwner;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.finality.api.PendingView;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.store.query.LedgerIndex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lists the outputs of a set of addresses that no final transaction spends, ordered by binary outpoint. A page can
 * therefore continue where the previous one ended, whatever was spent in between.
 */
final class OwnedOutputs {
    private final LedgerIndex money;
    private final Set<String> addresses;
    private final Set<OutPoint> collateral;
    private final NetworkType network;
    private final Set<OutPoint> spent = new HashSet<>();
    private final Map<OutPoint, OutputLock> spending = new HashMap<>();
    private final NavigableMap<Bytes, Found> unconfirmed = new TreeMap<>();

    /**
     * An output with its spendability.
     *
     * @param inBlock false if a final transaction in the mempool creates it
     * @param masternode the masternode whose collateral it is
     * @param spend the non-final transaction that spends it, or that this node has locked it for
     */
    record Owned(
            Utxo utxo, boolean inBlock, Optional<Member> masternode, Optional<OutputLock> spend) {
        boolean isSpendable() {
            return masternode.isEmpty() && spend.isEmpty();
        }
    }

    private record Found(Bytes key, Utxo utxo, boolean inBlock) {
        Found(Utxo utxo, boolean inBlock) {
            this(Bincode.encode(utxo.outpoint()), utxo, inBlock);
        }
    }

    OwnedOutputs(
            LedgerIndex money,
            Set<String> addresses,
            List<PendingView> mempool,
            Set<OutPoint> collateral,
            NetworkType network) {
        this.money = money;
        this.addresses = addresses;
        this.collateral = collateral;
        this.network = network;
        for (PendingView one : mempool) {
            if (one.isFinal()) {
                spent.addAll(one.transaction().spends());
                Utxo.createdBy(one.transaction()).stream()
                        .filter(utxo ->
                                addresses.contains(
                                        OutputOwner.account(utxo.scriptPubkey()).toUtf8()))
                        .map(utxo -> new Found(utxo, false))
                        .forEach(found -> unconfirmed.put(found.key(), found));
            } else {
                OutputLock spend = new OutputLock(one.txid(), one.arrivedAt().getEpochSecond());
                one.transaction().spends().forEach(input -> spending.put(input, spend));
            }
        }
    }

    /** @param start the last output of the previous page */
    Stream<Owned> after(Optional<OutPoint> start) {
        List<SortedMerge.Source<Found>> sources = new ArrayList<>();
        for (String address : addresses) {
            sources.add((last, limit) ->
                    money
                            .outputsOf(
                                    Bytes.utf8(address),
                                    last.map(found -> found.utxo().outpoint()).or(() -> start),
                                    limit)
                            .stream()
                            .map(utxo -> new Found(utxo, true))
                            .toList());
        }
        Bytes above = start.map(Bincode::encode).orElse(Bytes.EMPTY);
        sources.add((last, limit) ->
                unconfirmed.tailMap(last.map(Found::key).orElse(above), false).values().stream()
                        .limit(limit)
                        .toList());
        return SortedMerge.of(sources, Comparator.comparing(Found::key))
                .filter(found -> !spent.contains(found.utxo().outpoint()))
                .map(this::owned);
    }

    private Owned owned(Found found) {
        OutPoint outpoint = found.utxo().outpoint();
        // An unconfirmed registration is not in the collateral set yet, but is about to be.
        Optional<Member> masternode =
                collateral.contains(outpoint) || !found.inBlock()
                        ? LedgerView.registered(found.utxo().scriptPubkey(), network)
                        : Optional.empty();
        // A lock outlives its transaction's mempool entry, and blocks any other spend.
        Optional<OutputLock> spend =
                money.lock(outpoint).or(() -> Optional.ofNullable(spending.get(outpoint)));
        return new Owned(found.utxo(), found.inBlock(), masternode, spend);
    }
}
