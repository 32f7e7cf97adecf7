package io.timecoin.operator.rollout.gates;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.status.PaymentFlow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How the payments gate judges gold-0 by real payments (user-gates.md, Payments). */
class RealPaymentsTest extends GateFixture {
    private static final List<String> OTHERS = List.of("silver-0", "bronze-0", "free-0");
    private static final String DOUBT = "payments: no other masternode saw gold-0 vote for the latest payments";

    @BeforeEach
    void runForLongUnderRulesWithClaims() {
        demands = new GateDemands(Set.of(), Set.of(), Map.of(), Optional.empty(), true, false, ClientDemands.NONE);
        Stream.concat(Stream.of("gold-0"), OTHERS.stream())
                .forEach(name ->
                        editStatus(
                                name,
                                status -> {
                                    status.put("startedAt", now.minusSeconds(100).toString()).put("uptimeSeconds", 100);
                                    status.withObject("/rules").put("inForce", 4).put("known", 4);
                                    status.withArray("peers")
                                            .forEach(peer -> ((ObjectNode) peer).put("connectedSeconds", 100));
                                }));
    }

    @Test
    void waitsAfterOneMissedPaymentButNotForEver() {
        madeFinal(1, 5);
        assertFails(DOUBT);
        madeFinal(1, 20);
        assertThat(evaluate().isPassed()).isTrue();
    }

    @Test
    void waitsForAVoterThatHasJustConnectedWhilePaymentsFlowOrWait() {
        OTHERS.forEach(name -> peer(name, gold -> gold.put("connectedSeconds", 2)));
        madeFinal(5, 0);
        assertThat(evaluate().passes(GateName.PAYMENTS)).isFalse();

        madeFinal(0, 0);
        assertThat(evaluate().passes(GateName.PAYMENTS)).isTrue();

        flow("gold-0", flow -> flow.put("pendingSince", now.toString()));
        assertThat(evaluate().passes(GateName.PAYMENTS)).isFalse();
    }

    @Test
    void onlyAClaimThatAnotherNodeSawClearsAVoter() {
        madeFinal(PaymentFlow.KEPT_SECONDS, 0);
        saw("gold-0", "gold-0", "lastClaim");
        OTHERS.forEach(name -> saw(name, "gold-0", "lastApproval"));
        assertThat(evaluate().permanentFailure().orElseThrow()).contains("gold-0 votes for no real payment");

        saw("free-0", "gold-0", "lastClaim");
        assertThat(evaluate().isPassed()).isTrue();
    }

    @Test
    void aNodeOfTheSameBuildCannotVouchAgainstTheOthers() {
        madeFinal(PaymentFlow.KEPT_SECONDS, 0);
        List.of("silver-0", "bronze-0").forEach(name -> editStatus(name, status -> status.put("commit", "0ldc0de")));
        saw("free-0", "gold-0", "lastClaim");

        assertThat(evaluate().verdicts().get(GateName.PAYMENTS)).isInstanceOf(Verdict.Fail.class);
    }

    @Test
    void paymentsOfAPauseAreNotHeldAgainstAVoterAfterIt() {
        madeFinal(PaymentFlow.KEPT_SECONDS, 0);
        flow("gold-0", flow -> flow.put("heldBackAt", now.minusSeconds(1).toString()));

        assertThat(evaluate().isPassed()).isTrue();
    }

    @Test
    void nodesWithoutAFlowJudgeByAQuorumsVotesUnlessACoinMayBeFrozen() {
        for (String name : OTHERS) {
            editStatus(name, status -> status.withObject("/payments").remove("flow"));
            OTHERS.forEach(voter -> saw(name, voter, "lastApproval"));
            holdsLocks(name);
        }
        assertFails(DOUBT);

        holdsLocks("gold-0");
        assertThat(evaluate().isPassed()).isTrue();
    }

    @Test
    void pendingPaymentsBlameTheSilentVotersUnlessLocksOrPausesExplainThem() {
        for (String name : List.of("silver-0", "bronze-0")) {
            flow(name, flow -> flow.put("pendingSince", now.minusSeconds(40).toString()));
            OTHERS.forEach(witness -> saw(witness, name, "lastClaim"));
            holdsLocks(name);
        }
        assertFailsPermanently("payments: gold-0 leaves valid payments pending for more than 30 s");

        holdsLocks("gold-0");
        flow("free-0", flow -> flow.put("heldBackAt", now.minusSeconds(5).toString()));
        assertThat(evaluate().isPassed()).isTrue();
    }

    @Test
    void aPaymentThatOnlyOneVoterHoldsStopsNothing() {
        flow("silver-0", flow -> flow.put("pendingSince", now.minusSeconds(40).toString()));

        assertThat(evaluate().isPassed()).isTrue();
    }

    /** The others have made payments final in so many seconds, the last of them so long ago. */
    private void madeFinal(int seconds, int ago) {
        OTHERS.forEach(name ->
                flow(
                        name,
                        flow -> {
                            flow.putArray("finalAt");
                            for (int i = seconds - 1; i >= 0; i--) {
                                flow.withArray("finalAt").add(now.minusSeconds(ago + i).toString());
                            }
                        }));
    }

    private void flow(String name, Consumer<ObjectNode> change) {
        editStatus(name, status -> change.accept(status.withObject("/payments/flow")));
    }

    private void holdsLocks(String name) {
        editStatus(name, status -> status.withObject("/rules/locks").put("open", 1));
    }

    private void saw(String name, String other, String field) {
        member(name, other, member -> member.put(field, now.toString()));
    }
}
