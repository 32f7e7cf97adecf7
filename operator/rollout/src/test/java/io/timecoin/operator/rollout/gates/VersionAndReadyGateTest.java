package io.timecoin.operator.rollout.gates;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.rollout.network.ContainerState;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Revision;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each failure reason of the gates that check a node's version and readiness (rollouts.md, Gates). */
class VersionAndReadyGateTest extends OnAHealthyNetwork {
    @Test
    void aNetworkThatIsWellPassesEveryGate() {
        assertThat(judge().isPassed()).isTrue();
        assertThat(judge().problem()).isEmpty();
    }

    @Test
    void versionAsksForTheRevision() {
        change("gold-0", one -> withInstance(one, new Instance("new", "other", now, 0)));

        assertFails("version: gold-0 runs revision other, expected " + Revision.of(spec).id());
    }

    @Test
    void versionAsksForAnInstance() {
        change("gold-0", one -> withInstance(one, null));

        assertFails("version: gold-0 has no instance yet");
    }

    @Test
    void versionAsksTheNodeItself() {
        answer("gold-0", status -> status.put("version", "0.9.0"));

        assertFails("version: gold-0 reports version 0.9.0, expected 1.0.0");
    }

    @Test
    void versionFailsForGoodOnAnotherNetwork() {
        answer("gold-0", status -> status.put("network", "Mainnet"));

        assertFailsForGood("version: gold-0 reports network Mainnet, expected Testnet");
    }

    @Test
    void versionFailsForGoodOnAnotherGenesis() {
        answer("gold-0", status -> status.withObject("/chain").put("genesisHash", "other"));

        assertFailsForGood("version: gold-0 reports genesis other, expected genesis");
    }

    @Test
    void versionFailsForGoodOnAnotherProtocolThanTheOldNodesSpeak() {
        answer("gold-0", status -> status.put("protocolVersion", 2));

        assertFailsForGood("version: gold-0 reports protocol version 2, expected 1");
    }

    @Test
    void versionAllowsAnotherProtocolWhenAllGoAtOnce() {
        amongThemselves = true;
        answer("gold-0", status -> status.put("protocolVersion", 2));

        assertThat(judge().permanentFailure()).isEmpty();
    }

    @Test
    void versionFailsForGoodOnACrashLoop() {
        change(
                "gold-0",
                one ->
                        withContainer(
                                withInstance(one, instance(one, 3)),
                                new ContainerState.Waiting(ContainerState.CRASH_LOOP)));

        assertFailsForGood("version: gold-0 is in a crash loop: 3 restarts");
    }

    @Test
    void aCrashLoopIsToldWithItsLastEnd() {
        change(
                "gold-0",
                one ->
                        withContainer(
                                withInstance(one, instance(one, 3)),
                                new ContainerState.Waiting(
                                        ContainerState.CRASH_LOOP
                                                + ": it ended last with exit code 2 (Error)")));

        assertFailsForGood(
                "version: gold-0 is in a crash loop: 3 restarts; it ended last with exit code 2 (Error)");
    }

    @Test
    void versionForgivesOneCrash() {
        change(
                "gold-0",
                one ->
                        withContainer(
                                withInstance(one, instance(one, 1)),
                                new ContainerState.Waiting(ContainerState.CRASH_LOOP)));

        assertFails("version: gold-0 does not start: CrashLoopBackOff");
        assertThat(judge().permanentFailure()).isEmpty();
    }

    @Test
    void versionWaitsForAnImage() {
        change("gold-0", one -> withContainer(one, new ContainerState.Waiting("ErrImagePull")));

        assertFails("version: gold-0 does not start: ErrImagePull");
        assertThat(judge().permanentFailure()).isEmpty();
    }

    @Test
    void aNodeThatOnlyTheOperatorDoesNotReachIsUnknown() {
        change("gold-0", one -> withHealth(one, new Health.Unreachable("timed out")));

        assertThat(judge().isOnlyUnknown()).isTrue();
        assertThat(judge().problem()).contains("version: gold-0 does not answer: timed out");
    }

    @Test
    void aNodeThatIsSilentAfterACrashFailsAlthoughItsPeersSeeIt() {
        change("gold-0", one -> withHealth(one, new Health.Unreachable("timed out")));
        change("gold-0", one -> withInstance(one, instance(one, 2)));

        assertFails("version: gold-0 does not answer after 2 restarts: timed out");
    }

    @ParameterizedTest
    @CsvSource({"gold-0, free-0", "free-0, gold-0"})
    void aSilentNodeHidesNoCrashLoopOfAnother(String silent, String crashing) {
        judged = Set.of(silent, crashing);
        change(silent, one -> withHealth(one, new Health.Unreachable("timed out")));
        change(crashing, one -> withInstance(one, instance(one, 3)));
        change(
                crashing,
                one -> withContainer(one, new ContainerState.Waiting(ContainerState.CRASH_LOOP)));

        assertThat(judge().permanentFailure().orElseThrow())
                .contains(crashing + " is in a crash loop");
    }

    @Test
    void aNodeThatNobodyReachesFails() {
        change("gold-0", one -> withHealth(one, new Health.Unreachable("timed out")));
        List.of("silver-0", "bronze-0", "free-0").forEach(name -> disconnect(name, "gold-0"));

        assertFails("version: gold-0 does not answer, and no masternode is connected with it");
    }

    @Test
    void whatAnswersAsNoMasternodeWouldFails() {
        change(
                "gold-0",
                one -> withHealth(one, new Health.NotAMasternode("GET /status answers HTTP 404")));

        assertFails(
                "version: gold-0 runs time-node:1.0.0, which does not answer as a masternode does: GET /status answers HTTP 404; is that the image of a masternode?");
        assertThat(judge().permanentFailure()).isEmpty();
    }

    @Test
    void whatHasBeenSilentToAllForLongMayBeNoMasternode() {
        change("gold-0", one -> withHealth(one, new Health.Unreachable("connection refused")));
        change("gold-0", one -> withInstance(one, started(one, now.minusSeconds(61))));

        assertThat(judge().isOnlyUnknown()).isTrue();
        assertThat(judge().problem())
                .contains("version: gold-0 does not answer: connection refused");
        List.of("silver-0", "bronze-0", "free-0").forEach(name -> disconnect(name, "gold-0"));

        assertFails(
                "version: gold-0 does not answer, and no masternode is connected with it; it has run time-node:1.0.0 for 61.0s; is that the image of a masternode?");
    }

    @Test
    void aNodeThatTakesRequestsAndAnswersLateIsSlowAndNotAWrongImage() {
        change(
                "gold-0",
                one -> withHealth(one, new Health.Unreachable("no answer within 1 s", true)));
        change("gold-0", one -> withInstance(one, started(one, now.minusSeconds(61))));
        List.of("silver-0", "bronze-0", "free-0").forEach(name -> disconnect(name, "gold-0"));

        assertFails(
                "version: gold-0 is slow: no answer within 1 s; give it more CPU, or run fewer nodes on its machine");
        assertThat(judge().isNotAMasternode()).isFalse();
    }

    @Test
    void aLongStartBesideSlowNodesIsNotAWrongImage() {
        change("gold-0", one -> withHealth(one, new Health.Unreachable("connection refused")));
        change("gold-0", one -> withInstance(one, started(one, now.minusSeconds(61))));
        List.of("silver-0", "bronze-0", "free-0").forEach(name -> disconnect(name, "gold-0"));
        change(
                "free-0",
                one -> withHealth(one, new Health.Unreachable("no answer within 1 s", true)));

        assertFails(
                "version: gold-0 has not answered since its start, and other nodes are slow; give it more CPU, or run fewer nodes on its machine");
        assertThat(judge().isNotAMasternode()).isFalse();
    }

    @Test
    void aMasternodeThatPassedItsWaveAndFallsSilentIsStillAMasternode() {
        atTheEnd = true;
        change("gold-0", one -> withHealth(one, new Health.Unreachable("timed out")));
        change("gold-0", one -> withInstance(one, started(one, now.minusSeconds(61))));
        List.of("silver-0", "bronze-0", "free-0").forEach(name -> disconnect(name, "gold-0"));

        assertFails("version: gold-0 does not answer, and no masternode is connected with it");
    }

    @Test
    void anAnswerOfAnEarlierInstanceCountsForNothing() {
        change(
                "gold-0",
                one ->
                        withInstance(
                                one,
                                new Instance(
                                        "younger",
                                        Revision.of(spec).id(),
                                        now.minusSeconds(1),
                                        0)));

        assertThat(judge().isOnlyUnknown()).isTrue();
    }

    @Test
    void anAnswerFromBeforeTheStartCountsForNothing() {
        change("gold-0", one -> withInstance(one, started(one, now.plusSeconds(1))));

        assertThat(judge().isOnlyUnknown()).isTrue();
    }

    @Test
    void anAnswerThatIsOldCountsForNothing() {
        now = now.plusSeconds(60);

        assertThat(judge().isOnlyUnknown()).isTrue();
    }

    @Test
    void readyAsksThePlatform() {
        change(
                "gold-0",
                one ->
                        new Masternode(
                                one.name(),
                                one.pool(),
                                one.tier(),
                                one.assigned(),
                                one.instance(),
                                one.container(),
                                false,
                                one.zone(),
                                one.health()));

        assertFails("ready: gold-0 is not ready");
    }

    @Test
    void readyAsksForSync() {
        answer("gold-0", status -> status.put("synced", false));

        assertFails("ready: gold-0 is not synced at height " + height());
    }

    @Test
    void readyAsksForTheHeightOfTheNetworkWithinTheLag() {
        answer("gold-0", status -> status.withObject("/chain").put("height", height() - 1));
        assertThat(judge().isPassed()).isTrue();

        answer("gold-0", status -> status.withObject("/chain").put("height", height() - 2));
        assertFails("ready: gold-0 is 2 blocks behind height " + height() + ", expected at most 1");
    }
}
