package io.timecoin.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.MasternodeCounts;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.health.HealthSummary;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The banner states what happened and what to do. */
class DiagnosisTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2 | BlocksAdvancing | False   | QuorumLost      | The chain has halted.      | at least one masternode",
                "1 | BlocksAdvancing | False   | BlocksStopped   | The chain has halted.      | at least 2 masternodes",
                "4 | BlocksAdvancing | False   | BlocksStopped   | The chain has halted.      | Read the masternodes' logs",
                "0 | BlocksAdvancing | Unknown | NoAnswer        | No masternode answers      | can reach",
                "4 | PaymentsFinal   | False   | PaymentsStopped | Payments have stopped.     | Fix the reason",
                "4 | RolloutComplete | False   | RolledBack      | failed and was rolled back | Revert the change",
                "3 | FaultTolerant   | False   | TooFewSeats     | no further faulty voter    | Add a masternode",
                "4 | Seated          | False   | EndorsementMissing | have no vote            | to the other owners",
                "3 | Degraded        | True    | MasternodesDown | masternodes are down       | halts if one more"
            })
    void aTroubleIsNamedWithWhatToDo(
            int live, String type, String holds, String reason, String sentence, String advice) {
        Condition trouble =
                new ConditionBuilder().withType(type).withStatus(holds).withReason(reason).build();

        Diagnosis diagnosis =
                diagnosis(status(live, live, 4, 3).conditions(List.of(trouble)).build());

        assertThat(diagnosis.sentence()).contains(sentence);
        assertThat(diagnosis.advice()).contains(advice);
    }

    @Test
    void onASharedChainTheMasternodesOfAllOwnersCount() {
        assertThat(diagnosis(status(2, 7, 7, 5).build()).sentence())
                .endsWith("can tolerate losing 2 masternodes.");
    }

    private static TimeNetworkStatus.Builder status(
            int ownLive, int live, int members, int quorum) {
        return TimeNetworkStatus.builder()
                .phase(Phase.RUNNING)
                .masternodes(new MasternodeCounts(4, ownLive, ownLive, live, 4, ""))
                .chain(
                        new ChainStatus(7, null, null, null, members, quorum, null, 0)
                                .withMasternodes(live, 0, List.of(), null));
    }

    private static Diagnosis diagnosis(TimeNetworkStatus status) {
        return Diagnosis.of("testnet", new HealthSummary(status));
    }
}
