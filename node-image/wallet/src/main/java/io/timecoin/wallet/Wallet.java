package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The immutable content of a wallet. Each change returns a new instance, which {@link WalletFile} stores.
 *
 * @param chainId the genesis hash; the wallet's signatures are valid only on this chain
 * @param mnemonic the recovery phrase, from which the first {@code derived} keys are derived
 * @param derived the number of addresses issued; at least 1
 * @param imported seeds of imported keys, which the recovery phrase does not restore
 * @param pending signed transactions that are not yet known to be final, oldest first
 * @param forgotten transactions that the owner has given up, and that anybody who has them can still make final
 * @param book labels and watch-only addresses
 * @param orders payments that have an ID or a pending transaction, oldest first
 * @param reconciliation how far {@code orders} can be trusted to list every ID that was paid
 */
public record Wallet(
        NetworkType network,
        Hash chainId,
        Mnemonic mnemonic,
        int derived,
        List<Bytes> imported,
        List<PendingSpend> pending,
        List<PendingSpend> forgotten,
        AddressBook book,
        List<Order> orders,
        ReconciliationMark reconciliation) {
    /** Maximum number of derived addresses. Each command derives all their keys, which takes seconds at this limit. */
    public static final int MAX_ADDRESSES = 100_000;

    /**
     * Maximum number of coins that a wallet's pending payments spend. The file holds them all, and must fit a heap of
     * 256 MB.
     */
    public static final int MAX_PENDING_COINS = 50_000;

    /**
     * Maximum number of payment IDs, for the same reason. An ID of a payment with several recipients counts once for
     * each of them.
     */
    public static final int MAX_PAYMENT_IDS = 100_000;

    /** Maximum number of forgotten transactions. They then take no more room than the pending ones can. */
    public static final int MAX_FORGOTTEN = MAX_PENDING_COINS / CoinSelection.MAX_INPUTS;

    public Wallet {
        if (derived < 1 || derived > MAX_ADDRESSES) {
            throw new IllegalArgumentException("a wallet has 1 to " + MAX_ADDRESSES + " addresses, not " + derived);
        }
        imported = List.copyOf(imported);
        pending = List.copyOf(pending);
        forgotten = List.copyOf(forgotten);
        orders = List.copyOf(orders);
    }

    /** Creates a wallet with one address. */
    public static Wallet create(NetworkType network, Hash chainId, Mnemonic mnemonic) {
        return new Wallet(
                network,
                chainId,
                mnemonic,
                1,
                List.of(),
                List.of(),
                List.of(),
                AddressBook.EMPTY,
                List.of(),
                ReconciliationMark.NONE);
    }

    /** Returns every key by address: the derived ones in order, then the imported ones. */
    public Map<Address, OwnedKey> keys() {
        return keys(new DerivedKeys(this));
    }

    Map<Address, OwnedKey> keys(DerivedKeys known) {
        Map<Address, OwnedKey> keys = new LinkedHashMap<>();
        Stream.concat(known.first(derived).stream(), imported.stream().map(OwnedKey::of))
                .forEach(key -> keys.put(key.address(network), key));
        return keys;
    }

    /** The addresses of the recovery phrase from index {@code from} up to, not including, {@code to}. */
    public List<Address> addresses(int from, int to) {
        return KeyDerivation.addresses(mnemonic.seed(), network, from, to);
    }

    /** Returns the outputs that pending transactions spend. */
    public Set<OutPoint> reserved() {
        Set<OutPoint> reserved = new LinkedHashSet<>();
        for (PendingSpend spend : pending) {
            spend.transaction().inputs().stream().map(TxInput::previousOutput).forEach(reserved::add);
        }
        return reserved;
    }

    public Optional<PendingSpend> pending(Hash txid) {
        return pending.stream().filter(spend -> spend.txid().equals(txid)).findFirst();
    }

    /** Returns a copy with one more derived address. */
    public Wallet withNewAddress() {
        return withDerived(derived + 1);
    }

    /** Returns a copy with {@code count} derived addresses. */
    public Wallet withDerived(int count) {
        return new Wallet(
                network, chainId, mnemonic, count, imported, pending, forgotten, book, orders, reconciliation);
    }

    /** The order with this id. */
    public Optional<Order> order(String id) {
        return orders.stream().filter(order -> order.id().equals(Optional.of(id))).findFirst();
    }

    /** Returns how much of {@link #MAX_PAYMENT_IDS} is used. */
    int paymentIds() {
        return orders.stream()
                .filter(order -> order.id().isPresent())
                .mapToInt(order -> order.recipients().size())
                .sum();
    }

    /**
     * Returns a copy without the IDs of the oldest payments, which only the chain can then show to be paid. A payment
     * that is pending or only partly paid keeps its ID.
     *
     * @param kept the number of newest IDs to keep
     */
    public Wallet withNewestIds(int kept) {
        Set<Hash> open = pending.stream().map(PendingSpend::txid).collect(Collectors.toSet());
        long older = orders.stream().filter(order -> order.id().isPresent()).count() - kept;
        List<Order> rest = new ArrayList<>();
        for (Order order : orders) {
            boolean isOld = order.id().isPresent() && older-- > 0;
            if (!isOld || order.isOpen() || order.txids().stream().anyMatch(open::contains)) {
                rest.add(order);
            }
        }
        return with(pending, rest);
    }

    /** Returns a copy with an imported key, whose address stops being watch-only. A known key changes nothing. */
    public Wallet withImported(Bytes seed) {
        if (keys().containsKey(OwnedKey.of(seed).address(network))) {
            return this;
        }
        List<Bytes> more = new ArrayList<>(imported);
        more.add(seed);
        return new Wallet(
                network,
                chainId,
                mnemonic,
                derived,
                more,
                pending,
                forgotten,
                book.withoutWatched(OwnedKey.of(seed).address(network)),
                orders,
                reconciliation);
    }

    /**
     * Returns a copy that records a signed transaction as pending.
     *
     * @throws IllegalArgumentException if another pending transaction spends one of its inputs
     */
    public Wallet withPending(PendingSpend spend) {
        return pending(spend.txid()).isPresent() ? this : with(pendingWith(List.of(spend)), orders);
    }

    /** Returns a copy with an order, replacing any with the same ID, and with its newly signed transactions. */
    Wallet withOrder(Order order, List<PendingSpend> signed) {
        return signed.isEmpty() ? this : withRecognized(order, signed);
    }

    /** Like {@link #withOrder}, for transactions of another copy of the wallet, which may all be final. */
    Wallet withRecognized(Order order, List<PendingSpend> signed) {
        Stream<Order> others = orders.stream().filter(other -> other.id().isEmpty() || !other.id().equals(order.id()));
        return with(pendingWith(signed), Stream.concat(others, Stream.of(order)).toList());
    }

    private List<PendingSpend> pendingWith(List<PendingSpend> signed) {
        Set<OutPoint> reserved = reserved();
        for (PendingSpend spend : signed) {
            for (OutPoint input : spend.transaction().spends()) {
                if (!reserved.add(input)) {
                    throw new IllegalArgumentException("a pending spend uses " + input + " already");
                }
            }
        }
        return Stream.concat(pending.stream(), signed.stream()).toList();
    }

    /** Returns a copy without a pending transaction that has become final. Its order counts it as paid. */
    public Wallet withoutPending(Hash txid) {
        return with(pending.stream().filter(spend -> !spend.txid().equals(txid)).toList(), orders);
    }

    /** Returns a copy without a transaction that can never become final. Its order may be paid again. */
    public Wallet withoutFailed(Hash txid) {
        List<Order> reopened =
                orders.stream()
                        .map(order ->
                                order.withParts(
                                        order.parts().stream().filter(part -> !part.txid().equals(txid)).toList()))
                        .filter(order -> !order.parts().isEmpty())
                        .toList();
        return with(pending, reopened).withoutPending(txid);
    }

    /**
     * Returns a copy in which a pending transaction is forgotten. Its coins are free and its order may be paid again,
     * but only together with one of those coins.
     */
    Wallet withForgotten(PendingSpend spend) {
        return withoutFailed(spend.txid())
                .withAllForgotten(Stream.concat(forgotten.stream(), Stream.of(spend)).toList());
    }

    /** Returns a copy without forgotten transactions that are final, or can never become final. */
    Wallet withoutForgotten(Set<Hash> decided) {
        return withAllForgotten(forgotten.stream().filter(spend -> !decided.contains(spend.txid())).toList());
    }

    private Wallet withAllForgotten(List<PendingSpend> spends) {
        return new Wallet(network, chainId, mnemonic, derived, imported, pending, spends, book, orders, reconciliation);
    }

    private Wallet with(List<PendingSpend> spends, List<Order> known) {
        Set<Hash> open = spends.stream().map(PendingSpend::txid).collect(Collectors.toSet());
        List<Order> kept =
                known.stream()
                        .filter(order -> order.id().isPresent() || order.txids().stream().anyMatch(open::contains))
                        .toList();
        List<PendingSpend> stillForgotten = forgotten.stream().filter(spend -> !open.contains(spend.txid())).toList();
        return new Wallet(
                network, chainId, mnemonic, derived, imported, spends, stillForgotten, book, kept, reconciliation);
    }

    /** Returns a copy with another address book. */
    public Wallet withBook(AddressBook changed) {
        return new Wallet(
                network, chainId, mnemonic, derived, imported, pending, forgotten, changed, orders, reconciliation);
    }

    /** Returns a copy with another state of reconciliation. */
    public Wallet withReconciliation(ReconciliationMark changed) {
        return new Wallet(network, chainId, mnemonic, derived, imported, pending, forgotten, book, orders, changed);
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "Wallet(" + derived + " derived and " + imported.size() + " imported keys)";
    }
}
