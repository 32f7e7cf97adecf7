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
 * What a wallet holds. Immutable: each change makes another one, which {@link WalletFile} stores.
 *
 * @param chainId hash of the network's genesis block: what this wallet signs is worth nothing elsewhere
 * @param mnemonic from which the first {@code derived} keys are made
 * @param derived how many addresses have been given out; at least 1
 * @param imported seeds of keys that came from elsewhere, which the mnemonic does not bring back
 * @param pending what was signed and is not known to be final yet, oldest first
 * @param book labels, and addresses to watch
 * @param orders payments that have an id or a pending transaction, oldest first
 */
public record Wallet(
        NetworkType network,
        Hash chainId,
        Mnemonic mnemonic,
        int derived,
        List<Bytes> imported,
        List<PendingSpend> pending,
        AddressBook book,
        List<Order> orders) {
    /** Derived addresses of one wallet. Each command derives all their keys, which takes seconds at this limit. */
    public static final int MAX_ADDRESSES = 100_000;

    public Wallet {
        if (derived < 1 || derived > MAX_ADDRESSES) {
            throw new IllegalArgumentException(
                    "a wallet has 1 to " + MAX_ADDRESSES + " addresses, not " + derived);
        }
        imported = List.copyOf(imported);
        pending = List.copyOf(pending);
        orders = List.copyOf(orders);
    }

    /** A wallet without orders. */
    public Wallet(
            NetworkType network,
            Hash chainId,
            Mnemonic mnemonic,
            int derived,
            List<Bytes> imported,
            List<PendingSpend> pending,
            AddressBook book) {
        this(network, chainId, mnemonic, derived, imported, pending, book, List.of());
    }

    /** A wallet that knows nothing of addresses. */
    public Wallet(
            NetworkType network,
            Hash chainId,
            Mnemonic mnemonic,
            int derived,
            List<Bytes> imported,
            List<PendingSpend> pending) {
        this(network, chainId, mnemonic, derived, imported, pending, AddressBook.EMPTY);
    }

    /** A wallet with one address. */
    public static Wallet create(NetworkType network, Hash chainId, Mnemonic mnemonic) {
        return new Wallet(network, chainId, mnemonic, 1, List.of(), List.of());
    }

    /** Every key by its address: the derived ones in their order, then the imported ones. */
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

    /** The outputs that pending spends use up. */
    public Set<OutPoint> reserved() {
        Set<OutPoint> reserved = new LinkedHashSet<>();
        for (PendingSpend spend : pending) {
            spend.transaction().inputs().stream()
                    .map(TxInput::previousOutput)
                    .forEach(reserved::add);
        }
        return reserved;
    }

    public Optional<PendingSpend> pending(Hash txid) {
        return pending.stream().filter(spend -> spend.txid().equals(txid)).findFirst();
    }

    /** The same wallet with one more address. */
    public Wallet withNewAddress() {
        return withDerived(derived + 1);
    }

    /** The same wallet with so many derived addresses. */
    public Wallet withDerived(int count) {
        return new Wallet(network, chainId, mnemonic, count, imported, pending, book, orders);
    }

    /** The order with this id. */
    public Optional<Order> order(String id) {
        return orders.stream().filter(order -> order.id().equals(Optional.of(id))).findFirst();
    }

    /** The same wallet with a key from elsewhere, not only watched any more; itself if it has the key already. */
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
                book.withoutWatched(OwnedKey.of(seed).address(network)),
                orders);
    }

    /**
     * The same wallet, which remembers what it has signed.
     *
     * @throws IllegalArgumentException if another pending spend uses one of the inputs
     */
    public Wallet withPending(PendingSpend spend) {
        return pending(spend.txid()).isPresent() ? this : with(pendingWith(List.of(spend)), orders);
    }

    /** The same wallet with an order, in place of the one with its id, and the transactions just signed for it. */
    Wallet withOrder(Order order, List<PendingSpend> signed) {
        if (signed.isEmpty()) {
            return this;
        }
        Stream<Order> others =
                orders.stream()
                        .filter(other -> other.id().isEmpty() || !other.id().equals(order.id()));
        return with(pendingWith(signed), Stream.concat(others, Stream.of(order)).toList());
    }

    private List<PendingSpend> pendingWith(List<PendingSpend> signed) {
        Set<OutPoint> reserved = reserved();
        for (PendingSpend spend : signed) {
            for (OutPoint input : spend.transaction().spends()) {
                if (!reserved.add(input)) {
                    throw new IllegalArgumentException(
                            "a pending spend uses " + input + " already");
                }
            }
        }
        return Stream.concat(pending.stream(), signed.stream()).toList();
    }

    /** The same wallet without a spend that is final. Its order counts it as paid. */
    public Wallet withoutPending(Hash txid) {
        return with(pending.stream().filter(spend -> !spend.txid().equals(txid)).toList(), orders);
    }

    /** The same wallet without a spend that the network will never accept. Its order may be paid again. */
    public Wallet withoutFailed(Hash txid) {
        List<Order> reopened =
                orders.stream()
                        .map(order ->
                                order.withParts(
                                        order.parts().stream()
                                                .filter(part -> !part.txid().equals(txid))
                                                .toList()))
                        .filter(order -> !order.parts().isEmpty())
                        .toList();
        return with(pending, reopened).withoutPending(txid);
    }

    private Wallet with(List<PendingSpend> spends, List<Order> known) {
        Set<Hash> open = spends.stream().map(PendingSpend::txid).collect(Collectors.toSet());
        List<Order> kept =
                known.stream()
                        .filter(order ->
                                order.id().isPresent()
                                        || order.txids().stream().anyMatch(open::contains))
                        .toList();
        return new Wallet(network, chainId, mnemonic, derived, imported, spends, book, kept);
    }

    /** The same wallet, which knows this of addresses. */
    public Wallet withBook(AddressBook changed) {
        return new Wallet(network, chainId, mnemonic, derived, imported, pending, changed, orders);
    }

    /** Says nothing about the secrets. */
    @Override
    public String toString() {
        return "Wallet(" + derived + " derived and " + imported.size() + " imported keys)";
    }
}
