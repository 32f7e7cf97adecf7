package io.timecoin.e2e.kubernetes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.e2e.Load;
import io.timecoin.e2e.Timenet;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * With every default, releases that pass the first checks of a rollout are rolled back without help. It mostly waits,
 * and so starts well before {@link WorkersIT}, which cannot have the machine to itself until this class has ended.
 */
@OnCluster(ClusterLayout.ONE_NODE)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(4)
class BadReleasesIT {
    private static final String CHECK =
            """
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: smoke}
            spec:
              schedule: "@yearly"
              suspend: true
              jobTemplate:
                spec:
                  template:
                    spec:
                      restartPolicy: Never
                      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
                      containers:
                        - name: check
                          image: %s
                          command: [/opt/java/bin/java, -XX:TieredStopAtLevel=1, -cp, "%s*", %s, 1.8.1]
                          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            """
                    .formatted(FaultyReleases.CRASHES_LATER, FaultyReleases.LIBRARIES, VersionCheck.class.getName());

    private final TestCluster cluster;
    private final Path folder;
    private final TestNetwork network;
    private final Timenet timenet;

    BadReleasesIT(TestCluster cluster, @TempDir Path folder) {
        this.cluster = cluster;
        this.folder = folder;
        network = new TestNetwork(cluster);
        timenet = Timenet.forClusters(folder);
    }

    @BeforeAll
    void bringUp() throws IOException {
        cluster.load(FaultyReleases.build(folder));
        network.apply(network.yamlWithDefaults());
        network.awaitComplete();
    }

    @AfterAll
    void remove() {
        network.remove();
    }

    @Test
    @Order(1)
    void aReleaseThatApprovesNoRealPaymentReachesOneVoterUnderLoad() {
        SortedMap<String, String> before = network.uids();
        Load.during(
                timenet.start(network.withOptions(Load.arguments(3))),
                () -> {
                    network.upgradeTo(FaultyReleases.IGNORES_PAYMENTS);
                    assertThat(awaitRolledBack(FaultyReleases.IGNORES_PAYMENTS).failure())
                            .contains("payments: free-0 votes for no real payment");
                });

        assertOnlyReplaced("free-0", before);
    }

    @Test
    @Order(2)
    void aReleaseThatFailsTheUsersJobReachesOneVoter() throws IOException {
        SortedMap<String, String> before = network.uids();
        network.patch(
                "{\"spec\": {\"image\": \"%s\", \"rollout\": {\"gates\": {\"job\": {\"cronJob\": \"smoke\"}}}}}"
                        .formatted(Images.NEXT_NODE));
        network.await(
                "held for the missing CronJob",
                status ->
                        ConditionType.ROLLOUT_COMPLETE
                                .findIn(status)
                                .filter(ConditionReason.CHECK_INCONCLUSIVE::matches)
                                .isPresent());
        network.kubectl("apply", "-f", Files.writeString(folder.resolve("check.yaml"), CHECK).toString());

        RolloutStatus rollout = awaitRolledBack(Images.NEXT_NODE);

        // The canary of the previous test has missed blocks, and may therefore go last.
        assertThat(rollout.failedMasternodes()).hasSize(1);
        String canary = rollout.failedMasternodes().getFirst();
        assertThat(rollout.failure())
                .contains("job: %s has failed the check smoke".formatted(canary))
                .endsWith("exited with 1: version 1.8.1 answers to ***");
        assertOnlyReplaced(canary, before);
        assertThat(network.kubectl("get", "jobs", "-o", "name")).contains("testnet-gate-");
    }

    /** It passes the check of the previous test, if that has run. */
    @Test
    @Order(3)
    @Timeout(value = 25, unit = TimeUnit.MINUTES) // an upgrade, three minutes, and the way back
    void aReleaseThatCrashesAfterThreeMinutesIsRolledBack() {
        network.upgradeTo(FaultyReleases.CRASHES_LATER);
        // The third crash counts as a loop. One wait for that could outlast its limit.
        for (int crashes = 1; crashes < 3; crashes++) {
            int expected = crashes;
            network.await(
                    "crashing or failed",
                    status ->
                            network.isAboutSpec(status)
                                    && (requireNonNull(status.rollout()).failure() != null
                                            || network.pods().stream()
                                                    .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
                                                    .anyMatch(node -> node.getRestartCount() >= expected)));
        }
        network.await("failed", status -> requireNonNull(status.rollout()).failure() != null);

        assertThat(awaitRolledBack(FaultyReleases.CRASHES_LATER).failure()).doesNotStartWith("job");
    }

    private RolloutStatus awaitRolledBack(String image) {
        TimeNetworkStatus after =
                network.await(
                        "rolled back from " + image,
                        status ->
                                status.rollout() != null
                                        && status.rollout().image().equals(image)
                                        && status.rollout().step() == RolloutStep.ROLLED_BACK
                                        && TestNetwork.isTrue(status, "PaymentsFinal"));
        RolloutStatus rollout = requireNonNull(after.rollout());
        System.out.printf(
                "%s was rolled back after %s: %s%n",
                image, Duration.between(rollout.startedAt(), rollout.completedAt()), rollout.failure());
        assertThat(network.pods())
                .allMatch(pod -> pod.getSpec().getContainers().getFirst().getImage().equals(Images.NODE));
        network.assertOneHash();
        return rollout;
    }

    private void assertOnlyReplaced(String canary, SortedMap<String, String> before) {
        SortedMap<String, String> after = network.uids();
        assertThat(before.keySet())
                .filteredOn(pod -> !Objects.equals(before.get(pod), after.get(pod)))
                .containsExactly(network.pod(canary));
    }
}
