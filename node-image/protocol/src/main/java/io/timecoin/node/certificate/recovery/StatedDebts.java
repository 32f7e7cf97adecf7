package io.timecoin.node.certificate.recovery;

import io.timecoin.node.certificate.finality.ClaimCertificate;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.certificate.finality.FinalityVerifier;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.masternode.Membership;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Merges the debts that the survivors state under rule set 4, and ranks rivals (recovery.md). Honest survivors name no
 * rivals, so a rival is a faulty survivor's attempt to displace a final payment, or the result of more faults than the
 * set tolerates.
 */
final class StatedDebts {

    /** One payment, with what the statements say about it. */
    private static final class Debt {
        final Transaction payment;
        final List<Statement.Locked> entries = new ArrayList<>();
        final Set<PublicKey> listers = new TreeSet<>();
        boolean isProven;

        Debt(Transaction payment) {
            this.payment = payment;
        }
    }

    private static final Comparator<Debt> PRECEDENCE =
            Comparator.comparing((Debt debt) -> debt.isProven)
                    .thenComparingInt(debt -> debt.listers.size())
                    .reversed()
                    .thenComparing(debt -> debt.payment.txid());

    private final Hash chainId;
    private final Membership membership;
    private final SignatureVerifier signatures;
    private final Map<Hash, Debt> debts = new TreeMap<>();
    private final List<List<Debt>> rivals;

    /**
     * @param membership before the recovery block
     * @param plans returns the plan of a record that a statement encloses
     * @param spent the outputs that the blocks of the recovery spend
     */
    StatedDebts(
            Hash chainId,
            Membership membership,
            List<Statement> statements,
            Function<RecoveryRecord, RecoveryPlan> plans,
            Set<OutPoint> spent,
            SignatureVerifier signatures) {
        this.chainId = chainId;
        this.membership = membership;
        this.signatures = signatures;
        for (Statement statement : statements) {
            if (isOpen(statement.membership().number())) {
                statement.locks().forEach(entry -> add(entry, statement.author()));
            }
            // A survivor of an earlier record may be the only one that knew a payment, and is lost now.
            statement
                    .signedRecord()
                    .map(plans)
                    .filter(earlier -> isOpen(earlier.membership().number()))
                    .ifPresent(earlier -> winners(earlier).forEach(entry -> add(entry, statement.author())));
        }
        debts.values().removeIf(debt -> debt.payment.spends().stream().anyMatch(spent::contains));
        Map<OutPoint, List<Debt>> spenders = new TreeMap<>();
        for (Debt debt : debts.values()) {
            debt.payment.spends().stream()
                    .distinct()
                    .forEach(coin -> spenders.computeIfAbsent(coin, _ -> new ArrayList<>()).add(debt));
        }
        this.rivals = spenders.values().stream().filter(spends -> spends.size() > 1).toList();
        rivals.stream().flatMap(List::stream).distinct().forEach(this::verify);
    }

    /** Returns the payments in their order of precedence. Of two valid rivals, the survivors carry the first. */
    List<Statement.Locked> ranked() {
        return debts.values().stream()
                .sorted(PRECEDENCE)
                .map(debt ->
                        new Statement.Locked(debt.payment, debt.entries.stream().anyMatch(Statement.Locked::isFinal)))
                .toList();
    }

    /** Returns the txids of the rivals whose ranking may be wrong, sorted. */
    List<Hash> undecided() {
        return rivals.stream()
                .map(spends -> spends.stream().sorted(PRECEDENCE).toList())
                .filter(spends -> !rulesOut(spends.getFirst(), spends.get(1)))
                .flatMap(List::stream)
                .map(debt -> debt.payment.txid())
                .distinct()
                .sorted()
                .toList();
    }

    /** Without proofs, the word of an honest survivor counts against that of the faulty ones. */
    private boolean rulesOut(Debt winner, Debt loser) {
        int faulty = membership.set().faulty();
        return !loser.isProven
                && (winner.isProven || (winner.listers.size() > faulty && loser.listers.size() <= faulty));
    }

    private static List<Statement.Locked> winners(RecoveryPlan plan) {
        Set<OutPoint> taken = new TreeSet<>();
        List<Statement.Locked> winners = new ArrayList<>();
        for (Statement.Locked entry : plan.locks()) {
            if (entry.transaction().spends().stream().noneMatch(taken::contains)) {
                taken.addAll(entry.transaction().spends());
                winners.add(entry);
            }
        }
        return winners;
    }

    private void add(Statement.Locked entry, PublicKey lister) {
        Debt debt = debts.computeIfAbsent(entry.transaction().txid(), _ -> new Debt(entry.transaction()));
        debt.entries.add(entry);
        debt.listers.add(lister);
    }

    /** The closing block of a set holds all its final payments, and has freed the coins of the others. */
    private boolean isOpen(long set) {
        return set >= membership.firstOpenSet();
    }

    private void verify(Debt debt) {
        debt.isProven =
                debt.entries.stream()
                        .anyMatch(entry -> entry.proof().filter(proof -> isValid(entry, proof)).isPresent());
    }

    /** Only the last set counts: an earlier one may have claimed a rival of a payment that became final afterwards. */
    private boolean isValid(Statement.Locked entry, Statement.Proof proof) {
        Hash txid = entry.transaction().txid();
        FinalityVerifier verifier = new FinalityVerifier(chainId, membership.number(), membership.set(), signatures);
        Optional<String> fault =
                entry.isFinal()
                        ? verifier.faultOf(new FinalityCertificate(txid, proof.set(), proof.signatures()))
                        : verifier.faultOf(new ClaimCertificate(txid, proof.set(), proof.signatures()));
        return fault.isEmpty();
    }
}
