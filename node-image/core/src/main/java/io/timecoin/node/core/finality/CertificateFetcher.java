package io.timecoin.node.core.finality;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Fetches finality certificates in pages, so that responses do not overwhelm the node. Each voter has at most one open
 * request, no transaction is requested from two voters at once, and a timed-out request goes to another voter.
 */
final class CertificateFetcher {
    /** Transactions per request: with their certificates, about 300 KB as JSON. */
    static final int PAGE_SIZE = 64;

    /** A request without a useful response for this long goes to another voter. */
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

    /** A request to one voter. */
    record Page(PublicKey to, List<Hash> txids) {}

    private record OpenRequest(List<Hash> txids, Instant until) {}

    private final Predicate<Hash> isHere;
    private final Map<PublicKey, OpenRequest> open = new TreeMap<>();
    private List<Hash> wanted = List.of();

    /** Creates a fetcher; {@code isHere} tests whether the certificate of a txid has arrived. */
    CertificateFetcher(Predicate<Hash> isHere) {
        this.isHere = isHere;
    }

    /** Replaces the list of missing txids. Open requests stay open. */
    void setMissing(List<Hash> txids) {
        wanted = List.copyOf(txids);
    }

    /** Whether nothing is missing and no request is open. */
    boolean isIdle() {
        return wanted.isEmpty() && open.isEmpty();
    }

    /** Handles a voter's response. If it was useful, the voter may be asked for more at once. */
    void answered(PublicKey by) {
        open.computeIfPresent(
                by, (_, question) -> question.txids().stream().anyMatch(isHere) ? null : question);
    }

    /**
     * Returns the requests to send now.
     *
     * @param reachable the voters that can be asked
     */
    List<Page> next(List<PublicKey> reachable, Instant now) {
        wanted = wanted.stream().filter(txid -> !isHere.test(txid)).toList();
        open.keySet().retainAll(reachable);
        List<PublicKey> order = responsiveFirst(reachable, takeExpired(now));
        Iterator<Hash> unasked = unrequested();
        List<Page> pages = new ArrayList<>();
        for (PublicKey member : order) {
            if (unasked.hasNext() && !open.containsKey(member)) {
                List<Hash> page = take(unasked);
                open.put(member, new OpenRequest(page, now.plus(REQUEST_TIMEOUT)));
                pages.add(new Page(member, page));
            }
        }
        return pages;
    }

    private Set<PublicKey> takeExpired(Instant now) {
        Set<PublicKey> silent = new TreeSet<>();
        open.forEach((member, question) -> {
            if (!question.until().isAfter(now)) {
                silent.add(member);
            }
        });
        open.keySet().removeAll(silent);
        return silent;
    }

    private static List<PublicKey> responsiveFirst(List<PublicKey> all, Set<PublicKey> silent) {
        List<PublicKey> order =
                new ArrayList<>(all.stream().filter(member -> !silent.contains(member)).toList());
        all.stream().filter(silent::contains).forEach(order::add);
        return order;
    }

    private Iterator<Hash> unrequested() {
        Set<Hash> rest = new LinkedHashSet<>(wanted);
        open.values().forEach(question -> question.txids().forEach(rest::remove));
        return rest.iterator();
    }

    private static List<Hash> take(Iterator<Hash> from) {
        List<Hash> page = new ArrayList<>();
        while (from.hasNext() && page.size() < PAGE_SIZE) {
            page.add(from.next());
        }
        return List.copyOf(page);
    }
}
