package io.timecoin.node.finality;

import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Distorts the lock reports that a masternode receives, as a planted defect requires. */
final class HeardReports {
    private final FinalityDefect defect;
    private final Map<Long, Map<PublicKey, LockReport>> withheld = new TreeMap<>();

    HeardReports(FinalityDefect defect) {
        this.defect = defect;
    }

    /**
     * Returns the reports that the masternode processes when this one arrives.
     *
     * @param everyone all signers that could have sent the same report
     * @param needed number of other masternodes' reports that complete a quorum of the set
     */
    List<LockReport> understood(LockReport report, List<Signer> everyone, int needed) {
        return switch (defect) {
            case ONE_WITNESS -> report.takenOver().isPresent() ? saidByAll(report, everyone) : List.of(report);
            case LEFT_AWAITED -> onceAQuorumIsThere(report, needed);
            case NONE,
                    APPROVES_TWICE,
                    LOCKS_NOT_PERSISTED,
                    UNCERTIFIED_SPENDS,
                    LOCKS_NOT_TAKEN_OVER,
                    OLD_CERTIFICATES,
                    DEBTS_IGNORED,
                    NO_PAUSE ->
                    List.of(report);
        };
    }

    private static List<LockReport> saidByAll(LockReport report, List<Signer> everyone) {
        return everyone.stream()
                .flatMap(signer ->
                        LockReport.sign(FinalityWorld.CHAIN, report.set(), report.txids(), true, signer).stream())
                .toList();
    }

    private List<LockReport> onceAQuorumIsThere(LockReport report, int needed) {
        LockReport own =
                new LockReport(
                        report.set(),
                        report.whole(),
                        report.part(),
                        report.parts(),
                        report.txids(),
                        report.voter(),
                        report.signature(),
                        Optional.empty());
        Map<PublicKey, LockReport> ofSet = withheld.computeIfAbsent(report.set(), _ -> new TreeMap<>());
        ofSet.put(report.voter(), own);
        return ofSet.size() < needed ? List.of() : List.copyOf(ofSet.values());
    }
}
