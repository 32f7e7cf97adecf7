package io.timecoin.operator.rollout.gates;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.NodeStatus.RecentBlock;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the masternodes have not forked: at every recent height that two of them report, they must have the same
 * block hash and the same digest of the UTXO set. Different blocks fail the gate permanently. A different digest may
 * still pass later, because a node that notices it rebuilds its UTXO set.
 */
final class AgreementGate implements Gate {
    /**
     * A block that a masternode reports.
     *
     * @param by the masternode's name
     */
    private record ReportedBlock(String by, RecentBlock block) {}

    @Override
    public Verdict evaluate(GateContext context) {
        Map<Long, List<ReportedBlock>> byHeight = new LinkedHashMap<>();
        int answers = 0;
        for (Masternode masternode : context.witnesses()) {
            Optional<NodeStatus> status = context.network().statusOf(masternode);
            if (status.isPresent()) {
                answers++;
                for (RecentBlock block : status.get().chain().recent()) {
                    byHeight.computeIfAbsent(block.height(), _ -> new ArrayList<>())
                            .add(new ReportedBlock(masternode.name(), block));
                }
            }
        }
        return evaluate(byHeight, answers);
    }

    private static Verdict evaluate(Map<Long, List<ReportedBlock>> byHeight, int answers) {
        Optional<Verdict> problem = Optional.empty();
        boolean common = false;
        for (List<ReportedBlock> shown : byHeight.values()) {
            common |= shown.size() == answers;
            ReportedBlock first = shown.getFirst();
            Verdict verdict = GateContext.worst(shown, other -> compare(first, other).about(first.by(), other.by()));
            if (verdict instanceof Verdict.Fail fail && fail.permanent()) {
                return verdict;
            }
            if (!(verdict instanceof Verdict.Pass)) {
                problem = Optional.of(verdict);
            }
        }
        return problem.orElse(common ? Verdict.pass() : Verdict.unknown("no height that all masternodes show"));
    }

    private static Verdict compare(ReportedBlock first, ReportedBlock other) {
        if (!first.block().hash().equals(other.block().hash())) {
            return Verdict.failPermanently(
                    "fork at height %d: %s has block %s, %s has %s"
                            .formatted(
                                    first.block().height(),
                                    first.by(),
                                    MessageText.shortHash(first.block().hash()),
                                    other.by(),
                                    MessageText.shortHash(other.block().hash())));
        }
        if (!first.block().utxo().equals(other.block().utxo())) {
            return Verdict.fail(
                    "UTXO sets of %s and %s differ at height %d"
                            .formatted(first.by(), other.by(), first.block().height()));
        }
        return Verdict.pass();
    }
}
