package io.timecoin.operator.rollout.gates;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.rollout.network.ContainerState;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Revision;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the version gate passes and fails, and what it reports (rollout-reference.md, Gates). */
class VersionGateTest extends GateFixture {
    @Test
    void failsOnAnotherRevision() {
        change("gold-0", one -> withInstance(one, new Instance("new", "other", now, 0)));

        assertFails("version: gold-0 runs revision other, expected " + Revision.of(spec).id());
    }

    @Test
    void failsWithoutAnInstance() {
        change("gold-0", one -> withInstance(one, null));

        assertFails("version: gold-0 has no instance yet");
    }

    @Test
    void failsIfTheNodeReportsAnotherVersion() {
        editStatus("gold-0", status -> status.put("version", "0.9.0"));

        assertFails("version: gold-0 reports version 0.9.0, expected 1.0.0");
    }

    @Test
    void failsPermanentlyOnAnotherNetwork() {
        editStatus("gold-0", status -> status.put("network", "Mainnet"));

        assertFailsPermanently("version: gold-0 reports network Mainnet, expected Testnet");
    }

    @Test
    void failsPermanentlyOnAnotherGenesis() {
        editStatus("gold-0", status -> status.withObject("/chain").put("genesisHash", "other"));

        assertFailsPermanently("version: gold-0 reports genesis other, expected genesis");
    }

    @Test
    void failsPermanentlyOnAnotherProtocolVersion() {
        editStatus("gold-0", status -> status.put("protocolVersion", 2));

        assertFailsPermanently("version: gold-0 reports protocol version 2, expected 1");
    }

    @Test
    void allowsAnotherProtocolVersionIfAllNodesRestartAtOnce() {
        isAllAtOnce = true;
        editStatus("gold-0", status -> status.put("protocolVersion", 2));

        assertThat(evaluate().permanentFailure()).isEmpty();
    }

    @Test
    void failsPermanentlyOnACrashLoop() {
        change(
                "gold-0",
                one ->
                        withContainer(
                                withInstance(one, instance(one, 3)),
                                new ContainerState.Waiting(ContainerState.CRASH_LOOP)));

        assertFailsPermanently("version: gold-0 is in a crash loop: 3 restarts");
    }

    @Test
    void reportsTheLastExitCodeOfACrashLoop() {
        change(
                "gold-0",
                one ->
                        withContainer(
                                withInstance(one, instance(one, 3)),
                                new ContainerState.Waiting(
                                        ContainerState.CRASH_LOOP + ": it ended last with exit code 2 (Error)")));

        assertFailsPermanently(
                "version: gold-0 is in a crash loop: 3 restarts; it ended last with exit code 2 (Error)");
    }

    @Test
    void failsTemporarilyAfterOneCrash() {
        change(
                "gold-0",
                one ->
                        withContainer(
                                withInstance(one, instance(one, 1)),
                                new ContainerState.Waiting(ContainerState.CRASH_LOOP)));

        assertFails("version: gold-0 does not start: CrashLoopBackOff");
        assertThat(evaluate().permanentFailure()).isEmpty();
    }

    @Test
    void aContainerThatIsBeingCreatedIsNoProblem() {
        change("gold-0", one -> withContainer(one, new ContainerState.Waiting("ContainerCreating")));

        assertFails("version: gold-0 is starting: ContainerCreating");
    }

    @Test
    void failsTemporarilyOnAnImagePullError() {
        change("gold-0", one -> withContainer(one, new ContainerState.Waiting("ErrImagePull")));

        assertFails("version: gold-0 does not start: ErrImagePull");
        assertThat(evaluate().permanentFailure()).isEmpty();
    }

    @Test
    void isUnknownIfOnlyTheOperatorCannotReachTheNode() {
        change("gold-0", one -> withHealth(one, new Health.Unreachable("timed out")));

        assertThat(evaluate().isOnlyUnknown()).isTrue();
        assertThat(evaluate().problem()).contains("version: gold-0 does not answer: timed out");
    }

    @Test
    void failsIfTheNodeIsUnreachableAfterACrashEvenIfPeersSeeIt() {
        change("gold-0", one -> withHealth(one, new Health.Unreachable("timed out")));
        change("gold-0", one -> withInstance(one, instance(one, 2)));

        assertFails("version: gold-0 does not answer after 2 restarts: timed out");
    }

    @ParameterizedTest
    @CsvSource({"gold-0, free-0", "free-0, gold-0"})
    void reportsACrashLoopEvenIfAnotherNodeIsUnreachable(String silent, String crashing) {
        checked = Set.of(silent, crashing);
        change(silent, one -> withHealth(one, new Health.Unreachable("timed out")));
        change(crashing, one -> withInstance(one, instance(one, 3)));
        change(crashing, one -> withContainer(one, new ContainerState.Waiting(ContainerState.CRASH_LOOP)));

        assertThat(evaluate().permanentFailure().orElseThrow()).contains(crashing + " is in a crash loop");
    }

    @Test
    void failsIfNeitherOperatorNorPeersReachTheNode() {
        change("gold-0", one -> withHealth(one, new Health.Unreachable("timed out")));
        List.of("silver-0", "bronze-0", "free-0").forEach(name -> disconnect(name, "gold-0"));

        assertFails("version: gold-0 does not answer, and no masternode is connected with it");
    }

    @Test
    void failsIfTheImageDoesNotAnswerAsAMasternode() {
        change("gold-0", one -> withHealth(one, new Health.NotAMasternode("GET /status answers HTTP 404")));

        assertFails(
                "version: gold-0 runs time-node:1.0.0, which does not answer as a masternode does: GET /status answers HTTP 404; is that the image of a masternode?");
        assertThat(evaluate().permanentFailure()).isEmpty();
    }

    @Test
    void suspectsAWrongImageAfterAMinuteWithoutAnswerOrPeers() {
        hasSignedNothing();
        change("gold-0", one -> withHealth(one, new Health.Unreachable("connection refused")));
        change("gold-0", one -> withInstance(one, started(one, now.minusSeconds(61))));

        assertThat(evaluate().isOnlyUnknown()).isTrue();
        assertThat(evaluate().problem()).contains("version: gold-0 does not answer: connection refused");
        List.of("silver-0", "bronze-0", "free-0").forEach(name -> disconnect(name, "gold-0"));

        assertFails(
                "version: gold-0 does not answer, and no masternode is connected with it; it has run time-node:1.0.0 for 61.0s; is that the image of a masternode?");
    }

    @Test
    void doesNotSuspectTheImageOfAProcessThatHasSigned() {
        change("gold-0", one -> withHealth(one, new Health.Unreachable("connection refused")));
        change("gold-0", one -> withInstance(one, started(one, now.minusSeconds(181))));
        List.of("silver-0", "bronze-0", "free-0").forEach(name -> disconnect(name, "gold-0"));

        assertFails("version: gold-0 does not answer, and no masternode is connected with it");
        assertThat(evaluate().isNotAMasternode()).isFalse();
    }

    private void hasSignedNothing() {
        demands = GateDemands.none(Map.of("gold-0", height()));
    }

    @Test
    void reportsATimeoutAsASlowNodeNotAWrongImage() {
        change("gold-0", one -> withHealth(one, new Health.Unreachable("no answer within 1 s", true)));
        change("gold-0", one -> withInstance(one, started(one, now.minusSeconds(61))));
        List.of("silver-0", "bronze-0", "free-0").forEach(name -> disconnect(name, "gold-0"));

        assertFails(
                "version: gold-0 is slow: no answer within 1 s; give it more CPU, or run fewer nodes on its machine");
        assertThat(evaluate().isNotAMasternode()).isFalse();
    }

    @Test
    void quotesTheProgressOfARebuildAndDoesNotBlameTheImageOrTheCpu() {
        change("gold-0", one -> withHealth(one, new Health.Starting("35 % of the rebuild", Optional.empty())));
        change("gold-0", one -> withInstance(one, started(one, now.minusSeconds(61))));
        List.of("silver-0", "bronze-0", "free-0").forEach(name -> disconnect(name, "gold-0"));

        assertFails("version: gold-0 is starting: 35 % of the rebuild");
        assertThat(evaluate().isNotAMasternode()).isFalse();
    }

    @Test
    void doesNotSuspectTheImageWhileOtherNodesAreSlow() {
        hasSignedNothing();
        change("gold-0", one -> withHealth(one, new Health.Unreachable("connection refused")));
        change("gold-0", one -> withInstance(one, started(one, now.minusSeconds(61))));
        List.of("silver-0", "bronze-0", "free-0").forEach(name -> disconnect(name, "gold-0"));
        change("free-0", one -> withHealth(one, new Health.Unreachable("no answer within 1 s", true)));

        assertFails(
                "version: gold-0 has not answered since its start, and other nodes are slow; give it more CPU, or run fewer nodes on its machine");
        assertThat(evaluate().isNotAMasternode()).isFalse();
    }

    @Test
    void doesNotSuspectTheImageInTheFinalGate() {
        isFinalGate = true;
        change("gold-0", one -> withHealth(one, new Health.Unreachable("timed out")));
        change("gold-0", one -> withInstance(one, started(one, now.minusSeconds(61))));
        List.of("silver-0", "bronze-0", "free-0").forEach(name -> disconnect(name, "gold-0"));

        assertFails("version: gold-0 does not answer, and no masternode is connected with it");
    }

    @Test
    void ignoresAnAnswerFromAnEarlierInstance() {
        change(
                "gold-0",
                one -> withInstance(one, new Instance("younger", Revision.of(spec).id(), now.minusSeconds(1), 0)));

        assertThat(evaluate().isOnlyUnknown()).isTrue();
    }

    @Test
    void ignoresAnAnswerFromBeforeTheStart() {
        change("gold-0", one -> withInstance(one, started(one, now.plusSeconds(1))));

        assertThat(evaluate().isOnlyUnknown()).isTrue();
    }

    @Test
    void ignoresAStaleAnswer() {
        now = now.plusSeconds(60);

        assertThat(evaluate().isOnlyUnknown()).isTrue();
    }
}
