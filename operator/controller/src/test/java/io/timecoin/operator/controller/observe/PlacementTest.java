package io.timecoin.operator.controller.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.SeatsStatus;
import io.timecoin.crds.v1alpha1.status.StandbyStatus;
import io.timecoin.operator.rollout.network.Quorum;
import io.timecoin.operator.rollout.status.ConditionResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacementTest {
    /**
     * @param sites each as host/zone, or - for a Pod that is not scheduled
     */
    @ParameterizedTest
    @CsvSource({
        "a/1 b/2 c/3 d/4, 4, AsExpected, any one host or zone",
        "a/1 a/1 a/1 a/1, 4, HostHoldsTooMany, host a holds 4 of 4",
        "a/1 b/2 c/3 d/3, 4, ZoneHoldsTooMany, zone 3 holds 2 of 4",
        "a/1 b/1 c/2 d/2 e/3 f/3, 6, AsExpected, any one host or zone",
        "a/1 a/1 a/1, 10, AsExpected, any one host or zone",
        "a/1 b/2 c/3 -, 4, PodsUnscheduled, 3 of 4",
        "a/1 a/1 c/3 -, 4, HostHoldsTooMany, host a holds 2 of 4"
    })
    void noHostOrZoneMayExceedTheFaultTolerance(String sites, int members, String reason, String message) {
        Placement placement =
                new Placement(
                        Stream.of(sites.split(" "))
                                .map(site -> Optional.of(site).filter(text -> !text.equals("-")))
                                .map(site ->
                                        site.map(text ->
                                                new Placement.Site(
                                                        text.substring(0, 1), Optional.of(text.substring(2)))))
                                .toList());

        ConditionResult result = placement.evaluate(new Quorum(members)).orElseThrow();

        assertThat(result.reason().text()).isEqualTo(reason);
        assertThat(result.message()).contains(message);
    }

    @Test
    void aStandbyOfAnotherOwnerWithTheSameNameHidesNoVoter() {
        List<StandbyStatus> standbys =
                List.of(
                        new StandbyStatus("0a", "gold-4", true, true, true, false),
                        new StandbyStatus("1b", "gold-0", false, true, false, false));
        ChainStatus chain =
                ChainStatus.ofHead(7, null, null, null, 4, 3, null, 0).withSeats(5, new SeatsStatus(4, 2, 1, standbys));

        assertThat(Placement.isStandby(chain, "gold-4")).isTrue();
        assertThat(Placement.isStandby(chain, "gold-0")).isFalse();
    }
}
