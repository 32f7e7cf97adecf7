package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A wallet's address labels and watch-only addresses. Immutable.
 *
 * @param labels the user's labels for own and foreign addresses
 * @param watched watch-only addresses, at most {@link Wallet#MAX_ADDRESSES}
 */
public record AddressBook(Map<Address, String> labels, List<Address> watched) {
    public static final AddressBook EMPTY = new AddressBook(Map.of(), List.of());

    private static final int MAX_LABEL = 64;

    /** A single line without control characters, safe to print on a terminal. */
    private static final Pattern LABEL = Pattern.compile("[^\\p{C}\\p{Zl}\\p{Zp}]{1," + MAX_LABEL + "}");

    /**
     * @throws IllegalArgumentException for an invalid label, or too many watched addresses
     */
    public AddressBook {
        labels = Collections.unmodifiableMap(new LinkedHashMap<>(labels));
        watched = List.copyOf(watched);
        if (!labels.values().stream().allMatch(label -> LABEL.matcher(label).matches())) {
            throw new IllegalArgumentException("a label must be one line of 1 to " + MAX_LABEL + " characters");
        }
        if (watched.size() > Wallet.MAX_ADDRESSES) {
            throw new IllegalArgumentException("a wallet watches at most " + Wallet.MAX_ADDRESSES + " addresses");
        }
    }

    public Optional<String> label(Address address) {
        return Optional.ofNullable(labels.get(address));
    }

    /** Returns a copy with this label for an address. */
    public AddressBook withLabel(Address address, String label) {
        Map<Address, String> more = new LinkedHashMap<>(labels);
        more.put(address, label);
        return new AddressBook(more, watched);
    }

    public AddressBook withoutLabel(Address address) {
        Map<Address, String> rest = new LinkedHashMap<>(labels);
        rest.remove(address);
        return new AddressBook(rest, watched);
    }

    /** Returns a copy that watches an address, or this book if it already does. */
    public AddressBook withWatched(Address address) {
        if (watched.contains(address)) {
            return this;
        }
        List<Address> more = new ArrayList<>(watched);
        more.add(address);
        return new AddressBook(labels, more);
    }

    public AddressBook withoutWatched(Address address) {
        return new AddressBook(labels, watched.stream().filter(other -> !other.equals(address)).toList());
    }
}
