package io.timecoin.node.finality.handover;

import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.masternode.MemberSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Holds each voter's latest lock report for each set that has not been taken over yet. */
final class ReceivedReports {
    /** Maximum missing txids per set, about 100 bytes each. Equal shares stop one reporter crowding out another. */
    static final int MAX_MISSING = 32_768;

    private final FinalityChain chain;
    private final NavigableMap<Long, Map<PublicKey, ReceivedReport>> bySet = new TreeMap<>();

    ReceivedReports(FinalityChain chain) {
        this.chain = chain;
    }

    /** Adds a part and returns its report. */
    ReceivedReport add(LockReport part, Predicate<Hash> isHeld) {
        Map<PublicKey, ReceivedReport> ofSet = bySet.computeIfAbsent(part.set(), _ -> new TreeMap<>());
        ReceivedReport report = ofSet.get(part.voter());
        if (report == null || report.isReplacedBy(part)) {
            report = new ReceivedReport(part);
            ofSet.put(part.voter(), report);
        }
        int voters = chain.signersOf(part).map(MemberSet::size).orElse(1);
        report.add(part, isHeld, MAX_MISSING / voters);
        return report;
    }

    Collection<ReceivedReport> of(long set) {
        return bySet.getOrDefault(set, Map.of()).values();
    }

    List<ReceivedReport> all() {
        return bySet.values().stream().flatMap(ofSet -> ofSet.values().stream()).toList();
    }

    /** Returns the reports that name this payment and still miss it. Called for every gossiped payment. */
    List<ReceivedReport> lacking(Hash txid) {
        return bySet.isEmpty() ? List.of() : all().stream().filter(report -> report.lacks(txid)).toList();
    }

    /** Discards the reports of sets before this one, and of sets that the chain no longer retains. */
    void pruneBefore(long set) {
        bySet.keySet().removeIf(number -> number < set || chain.setOf(number).isEmpty());
    }

    void clear() {
        bySet.clear();
    }
}
