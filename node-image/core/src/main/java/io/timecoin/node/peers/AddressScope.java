package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** The scope from which an address is reachable, inferred from its host; narrowest first. */
enum AddressScope {
    /** Reachable only from the same host. */
    LOOPBACK(Pattern.compile("localhost|127\\..*|::1")),
    /** Reachable from the same cluster or private network. */
    PRIVATE(
            Pattern.compile(
                    "[^.:]+|.*\\.svc|.*\\.cluster\\.local|.*\\.local|10\\..*|192\\.168\\..*|169\\.254\\..*"
                            + "|172\\.(1[6-9]|2[0-9]|3[01])\\..*|f[cd][0-9a-f]{2}:.*|fe[89ab][0-9a-f]:.*",
                    Pattern.CASE_INSENSITIVE)),
    PUBLIC(Pattern.compile(".*"));

    private final Pattern hosts;

    AddressScope(Pattern hosts) {
        this.hosts = hosts;
    }

    static AddressScope of(PeerAddress address) {
        for (AddressScope reach : values()) {
            if (reach.hosts.matcher(address.host()).matches()) {
                return reach;
            }
        }
        return PUBLIC;
    }

    /** Whether a peer at {@code to} can probably reach the address, that is, its scope is at least as wide. */
    static boolean isReachableFrom(PeerAddress address, PeerAddress to) {
        return of(address).compareTo(of(to)) >= 0;
    }

    /** Returns the addresses that have the widest scope, in their original order. */
    static List<PeerAddress> widest(List<PeerAddress> addresses) {
        AddressScope best = addresses.stream().map(AddressScope::of).max(Comparator.naturalOrder()).orElse(PUBLIC);
        return addresses.stream().filter(address -> of(address) == best).toList();
    }
}
