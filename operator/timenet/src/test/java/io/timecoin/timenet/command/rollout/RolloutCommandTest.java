package io.timecoin.timenet.command.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.status.Kstatus;
import io.timecoin.operator.rollout.text.PauseText;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.platform.Platform;
import io.timecoin.timenet.platform.TestNetworks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The exit codes and the JSON that a pipeline gets, for sequences of states that an operator writes. */
class RolloutCommandTest {
    private static final String OLD = "time-node:1.0.0";
    private static final String NEW = "time-node:1.0.1";
    private static final String NEWER = "time-node:1.0.2";
    private static final Instant START = Instant.parse("2026-11-01T00:00:00Z");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final CliContext context = CliContext.ofProcess().with(new Terminal(printing(out), printing(err), false));

    @Test
    void theStatusOfThePreviousGenerationIsNotTakenForTheResult() throws Exception {
        int code =
                await(
                        network(2, NEW, complete(1, OLD)),
                        network(2, NEW, status(2, NEW, RolloutStep.UPGRADING, "Soaking")),
                        network(2, NEW, status(2, NEW, RolloutStep.ROLLING_BACK, "InProgress")),
                        network(2, NEW, status(2, NEW, RolloutStep.ROLLED_BACK, "RolledBack")));

        assertResult(code, 1, "Failed", "RolledBack");
        assertThat(json().path("message").asText()).isEqualTo("RolledBack: about RolloutComplete");
    }

    @Test
    void aNewerGenerationIsFollowed() throws Exception {
        int code =
                await(
                        network(2, NEW, status(2, NEW, RolloutStep.UPGRADING, "InProgress")),
                        network(3, NEWER, status(2, NEW, RolloutStep.ROLLED_BACK, "RolledBack")),
                        network(3, NEWER, complete(3, NEWER)));

        assertThat(code).isZero();
        assertThat(json())
                .isEqualTo(
                        new JsonMapper()
                                .readTree(
                                        """
                                        {"network": "testnet", "result": "Complete", "reason": "", "message": "",
                                         "generation": 3, "stableImage": "time-node:1.0.2", "image": "time-node:1.0.2",
                                         "revision": "b", "wave": 1, "waves": 4, "missedSlots": 2, "height": 0}
                                        """));
    }

    @Test
    void aRevertIsNoSuccessForTheImageThatWasNamed() throws Exception {
        int code =
                run(
                        new Wait(context),
                        List.of("--image", NEW),
                        network(2, NEW, status(2, NEW, RolloutStep.UPGRADING, "InProgress")),
                        network(3, OLD, complete(3, OLD)));

        assertResult(code, 5, "Superseded", "");
    }

    @ParameterizedTest
    @CsvSource({
        "UPGRADING, AwaitingPromotion, 7, Held",
        "UPGRADING, OutsideWindow, 7, Held",
        "UPGRADING, QuorumLost, 7, Held",
        "PAUSED, Paused, 1, Failed",
        "FAILED, Failed, 1, Failed",
        "ROLLED_BACK, RolledBack, 1, Failed",
    })
    void anEndThatWasReachedEarlierIsReported(RolloutStep step, String reason, int expected, String result)
            throws Exception {
        assertResult(await(network(2, NEW, status(2, NEW, step, reason))), expected, result, reason);
    }

    @ParameterizedTest
    @CsvSource({"ROLLED_BACK, RolledBack, 1m", "UPGRADING, InProgress, 1ms", "UPGRADING, AwaitingPromotion, 1m"})
    void aWaitThatDoesNotCompleteNamesAFullDiskOnce(RolloutStep step, String reason, String timeout) throws Exception {
        TimeNetworkStatus status = status(2, NEW, step, reason);
        List<Condition> conditions = new ArrayList<>(status.conditions());
        conditions.add(
                new ConditionBuilder()
                        .withType("DiskSpaceAvailable")
                        .withStatus("False")
                        .withReason("DiskAlmostFull")
                        .withMessage("0 % of the disk is free")
                        .build());

        run(
                new Wait(context),
                List.of("--timeout", timeout),
                network(2, NEW, status.toBuilder().conditions(conditions).build()));

        assertThat((out.toString(StandardCharsets.UTF_8) + err.toString(StandardCharsets.UTF_8)).lines())
                .filteredOn(line -> line.contains("0 % of the disk is free"))
                .hasSize(1);
    }

    @Test
    void upgradeStillExitsWithZeroAtAHold() throws Exception {
        int code = run(new Upgrade(context), List.of("--image", NEW), network(2, NEW, held()));

        assertResult(code, 0, "Held", "AwaitingPromotion");
    }

    @Test
    void anInterruptedChangeSaysThatItContinues() throws Exception {
        run(new Upgrade(context), List.of(NEW), network(2, NEW, held()));

        assertThat(context.terminal().interruptNotice().orElseThrow()).startsWith("it continues in the background");
    }

    @Test
    void anUpgradeWithNothingToDoPrintsOnlyJson() throws Exception {
        int code = run(new Upgrade(context), List.of("--image", NEW), network(2, NEW, complete(2, NEW)));

        assertResult(code, 0, "Complete", "");
    }

    @Test
    void aRefusedPromotionPrintsJsonToo() throws Exception {
        int code = run(new Promote(context), List.of(), network(2, NEW, complete(2, NEW)));

        assertResult(code, 3, "NotFound", "");
    }

    @Test
    void aHoldThatIsBeingAbortedIsAFailure() throws Exception {
        TimeNetwork aborted = network(2, NEW, held());
        aborted.getMetadata().setAnnotations(Map.of(AbortAnnotation.ANNOTATION, "b"));

        int code = await(aborted, network(2, NEW, status(2, NEW, RolloutStep.ROLLED_BACK, "RolledBack")));

        assertResult(code, 1, "Failed", "RolledBack");
    }

    @Test
    void aHibernatedNetworkIsHeld() throws Exception {
        TimeNetwork network =
                TimeNetworkCodec.parse(TestNetworks.YAML.replace("spec:\n", "spec:\n  hibernated: true\n"));
        network.setStatus(complete(2, OLD).toBuilder().phase(Phase.HIBERNATED).build());

        assertResult(await(network), 7, "Held", "Hibernated");
    }

    @Test
    void aRefusedSpecFailsDespiteTheStaleHold() throws Exception {
        int code = await(network(2, NEW, withIncident(held(), "KeySourceChanged", 2)));

        assertResult(code, 1, "Failed", "KeySourceChanged");
    }

    @Test
    void anIncidentOfThePreviousGenerationIsNoFailure() throws Exception {
        int code =
                await(network(2, NEW, withIncident(held(), "KeySourceChanged", 1)), network(2, NEW, complete(2, NEW)));

        assertResult(code, 0, "Complete", "");
    }

    @Test
    void aNetworkThatIsBeingDeletedIsNotComplete() throws Exception {
        TimeNetwork network = network(2, NEW, complete(2, NEW));
        network.getMetadata().setDeletionTimestamp(START.toString());

        assertResult(await(network), 3, "NotFound", "");
    }

    @Test
    void aDeletionEndsTheWait() throws Exception {
        ScriptedNetwork network =
                new ScriptedNetwork(List.of(Optional.of(network(2, NEW, complete(1, OLD))), Optional.empty()));

        assertResult(run(new Wait(context), List.of(), network), 3, "NotFound", "");
    }

    @Test
    void aGenerationThatIsNeverObservedTimesOut() throws Exception {
        int code = run(new Wait(context), List.of("--timeout", "1s"), network(2, NEW, complete(1, OLD)));

        assertResult(code, 4, "TimedOut", "");
    }

    @Test
    void aMalformedImageIsInvalidInput() throws Exception {
        int code = run(new Wait(context), List.of("--image", "no image"), network(2, NEW, complete(2, NEW)));

        assertResult(code, 2, "Invalid", "");
    }

    @ParameterizedTest
    @CsvSource({"401", "403", "500"})
    void anErrorOfTheApiServerIsNoFailedRollout(int status) {
        Platform failing =
                ScriptedNetwork.proxy(
                        Platform.class,
                        (_, _, _) -> {
                            throw new KubernetesClientException("refused", status, new Status());
                        });

        assertThatThrownBy(() -> new Wait(context).run(target(failing)))
                .isInstanceOfSatisfying(CommandException.class, e -> assertThat(e.exitCode().number()).isEqualTo(3));
    }

    @Test
    void aPauseReturnsOnceTheOperatorHasSeenIt() throws Exception {
        int code =
                run(
                        new Pause(context),
                        List.of(),
                        network(2, NEW, upgrading(2)),
                        paused(network(3, NEW, status(3, NEW, RolloutStep.UPGRADING, "Paused"))));

        assertResult(code, 0, "Paused", "Paused");
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("rollouts of testnet are paused (time-node:1.0.1", "timenet resume");
    }

    @Test
    void aPauseThatNoOperatorSeesTimesOut() throws Exception {
        int code =
                run(
                        new Pause(context),
                        List.of("--timeout", "1s"),
                        network(2, NEW, upgrading(2)),
                        paused(network(3, NEW, upgrading(2))));

        assertResult(code, 4, "TimedOut", "InProgress");
    }

    @Test
    void aPauseThatAnotherClientUndoesIsSuperseded() throws Exception {
        int code = run(new Pause(context), List.of(), network(2, NEW, upgrading(2)), network(4, NEW, upgrading(4)));

        assertResult(code, 5, "Superseded", "InProgress");
    }

    @Test
    void resumeDoesNotWaitForTheRollout() throws Exception {
        int code =
                run(
                        new Resume(context),
                        List.of(),
                        paused(network(3, NEW, upgrading(3))),
                        network(4, NEW, upgrading(4)));

        assertResult(code, 0, "Resumed", "InProgress");
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("are resumed", "timenet wait");
    }

    @Test
    void resumeWithoutAPauseWritesNothing() throws Exception {
        int code =
                run(
                        new Resume(context),
                        List.of(),
                        network(2, NEW, complete(2, NEW)),
                        paused(network(3, NEW, complete(3, NEW))));

        assertResult(code, 0, "Resumed", "");
        assertThat(json().path("generation").asLong()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"PAUSED, Paused", "FAILED, Failed"})
    void resumeFailsForARolloutThatStoppedAfterAFailure(RolloutStep step, String reason) throws Exception {
        int code = run(new Resume(context), List.of(), network(2, NEW, status(2, NEW, step, reason)));

        assertResult(code, 1, "Failed", reason);
    }

    @Test
    void waitNamesTheCommandThatEndsAPause() throws Exception {
        int code = await(paused(network(3, NEW, upgrading(3).toBuilder().phase(Phase.PAUSED).build())));

        assertThat(code).isEqualTo(7);
        assertThat(json().path("message").asText()).contains("timenet resume");
    }

    @Test
    void waitNamesAPauseThatHasOutlastedItsRollout() throws Exception {
        TimeNetworkStatus status = complete(3, OLD);
        status.conditions().getLast().setMessage(OLD + " on every masternode; " + PauseText.NOTICE);

        assertThat(await(paused(network(3, OLD, status)))).isZero();
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("rollouts are paused", "timenet resume");
    }

    private static TimeNetwork paused(TimeNetwork network) {
        network.setSpec(
                new ManifestLoader().withPaused(TestNetworks.withImage(network.getSpec().image()), true).getSpec());
        return network;
    }

    private static TimeNetworkStatus upgrading(long generation) {
        return status(generation, NEW, RolloutStep.UPGRADING, "InProgress");
    }

    private void assertResult(int code, int expected, String result, String reason) throws IOException {
        assertThat(json().path("result").asText()).isEqualTo(result);
        assertThat(json().path("reason").asText()).isEqualTo(reason);
        assertThat(code).isEqualTo(expected);
    }

    /** Fails if standard output has anything but one JSON value. */
    private JsonNode json() throws IOException {
        return new JsonMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(out.toByteArray());
    }

    private int await(TimeNetwork... states) throws Exception {
        return run(new Wait(context), List.of(), states);
    }

    private int run(RolloutCommand command, List<String> options, TimeNetwork... states) throws Exception {
        return run(command, options, new ScriptedNetwork(Stream.of(states).map(Optional::of).toList()));
    }

    private Target target(Platform platform) {
        return new Target(context, new PlatformOption(), Optional.empty(), _ -> platform);
    }

    private int run(RolloutCommand command, List<String> options, ScriptedNetwork network) throws Exception {
        new CommandLine(command)
                .parseArgs(Stream.concat(Stream.of("-o", "JSON"), options.stream()).toArray(String[]::new));
        try {
            return command.run(target(network.platform()));
        } catch (CommandException failure) {
            return failure.exitCode().number();
        }
    }

    private static TimeNetwork network(long generation, String image, TimeNetworkStatus status) {
        TimeNetwork network = TestNetworks.withImage(image);
        network.getMetadata().setGeneration(generation);
        network.setStatus(Kstatus.addTo(status, status, START));
        return network;
    }

    private static TimeNetworkStatus complete(long generation, String image) {
        return status(generation, image, RolloutStep.COMPLETE, "AsExpected");
    }

    private static TimeNetworkStatus held() {
        return status(2, NEW, RolloutStep.UPGRADING, "AwaitingPromotion");
    }

    private static TimeNetworkStatus status(long generation, String image, RolloutStep step, String reason) {
        boolean isComplete = step == RolloutStep.COMPLETE;
        return TimeNetworkStatus.builder()
                .observedGeneration(generation)
                .phase(isComplete ? Phase.RUNNING : Phase.ROLLING_OUT)
                .image(isComplete ? image : OLD)
                .rollout(RolloutStatus.builder("b", image, step, START).wave(1).waves(4).missedSlots(2).build())
                .conditions(
                        List.of(
                                condition("Ready", true, "AsExpected", generation),
                                condition("HandshakesHealthy", true, "AsExpected", generation),
                                condition("RolloutComplete", isComplete, reason, generation)))
                .build();
    }

    private static TimeNetworkStatus withIncident(TimeNetworkStatus status, String reason, long generation) {
        return status.toBuilder()
                .phase(Phase.DEGRADED)
                .conditions(
                        List.of(
                                condition("Ready", false, reason, generation),
                                condition("Degraded", true, reason, generation),
                                status.conditions().getLast()))
                .build();
    }

    private static Condition condition(String type, boolean isTrue, String reason, long generation) {
        return new ConditionBuilder()
                .withType(type)
                .withStatus(isTrue ? "True" : "False")
                .withReason(reason)
                .withMessage("about " + type)
                .withObservedGeneration(generation)
                .build();
    }

    private static PrintStream printing(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }
}
