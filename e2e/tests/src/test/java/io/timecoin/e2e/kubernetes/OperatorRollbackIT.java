package io.timecoin.e2e.kubernetes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.e2e.CurrentRelease;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.PreviousRelease;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * A network of the previous release sees no restart and keeps its volumes while its operator is upgraded and rolled
 * back, with Kubernetes' own garbage collector, and a rollout survives either change. It runs near the end, because it
 * does not put the shared operator back.
 */
@OnCluster(ClusterLayout.ONE_NODE)
@ResourceLock(OnCluster.NODES)
@Order(Integer.MAX_VALUE - 3)
class OperatorRollbackIT {
    private final TestCluster cluster;
    private final TestNetwork network;

    OperatorRollbackIT(TestCluster cluster) {
        this.cluster = cluster;
        network = new TestNetwork(cluster);
    }

    @AfterEach
    void remove() {
        network.remove();
    }

    @Test
    void noMasternodeRestartsAndEveryVolumeStays(@TempDir Path folder) {
        CurrentRelease release = CurrentRelease.get();
        cluster.load(List.of(release.archive("time-operator")));
        OperatorReleases operator = new OperatorReleases(cluster, network);
        operator.startOnPrevious(network.yaml("Delete"), folder);
        SortedMap<String, String> pods = network.uids();
        List<String> volumes = volumes();
        assertThat(volumes).hasSize(4);
        awaitOwnedByNetwork();

        operator.upgrade(release);
        assertThat(owners()).containsOnly("TimeNetwork");
        assertThat(network.uids()).isEqualTo(pods);

        // The command returns once the garbage collector has deleted all that the StatefulSet owns.
        network.kubectl("delete", "statefulset", "testnet-free-0", "--cascade=foreground");
        Eventually.await("free-0 to run again", () -> network.node("free-0").isPresent());
        network.awaitComplete();
        assertThat(volumes()).isEqualTo(volumes);
        pods.put(network.pod("free-0"), network.uids().get(network.pod("free-0")));

        operator.rollBack();
        network.kubectl("patch", "tnet", "testnet", "--type=json", "-p", retainAll());
        network.await("seen with Retain", network::isAboutSpec);
        Eventually.await("volumes without an owner", () -> owners().isEmpty());
        assertThat(network.uids()).isEqualTo(pods);
        assertThat(network.pods())
                .flatMap(pod -> pod.getStatus().getContainerStatuses())
                .allMatch(node -> node.getRestartCount() == 0);

        network.kubectl("delete", "tnet", "testnet");
        Eventually.await("the Pods to go", () -> network.pods().isEmpty());
        assertThat(volumes()).isEqualTo(volumes);
    }

    @Test
    void eachOperatorFinishesARolloutThatTheOtherBegan(@TempDir Path folder) {
        CurrentRelease release = CurrentRelease.get();
        cluster.load(List.of(release.archive("time-operator"), release.archive("time-node")));
        OperatorReleases operator = new OperatorReleases(cluster, network);
        operator.startOnPrevious(network.yaml("Delete"), folder);

        handOverInSecondWave(operator, release.image("time-node"), () -> operator.upgrade(release));
        handOverInSecondWave(operator, PreviousRelease.NODE_IMAGE, operator::rollBack);

        network.assertOneHash();
    }

    private void handOverInSecondWave(OperatorReleases operator, String image, Runnable startTheOther) {
        network.upgradeTo(image);
        network.await(
                "in the second wave",
                status ->
                        status.rollout() != null
                                && status.rollout().image().equals(image)
                                && status.rollout().wave() >= 2);
        // A wave that has restarted nothing yet may wait for a new proof, and then counts twice.
        Eventually.await("the second restart", () -> podsWith(image) >= 2);
        operator.stop();
        RolloutStatus begun = requireNonNull(network.status().rollout());
        assertThat(begun.step()).isEqualTo(RolloutStep.UPGRADING);

        startTheOther.run();

        RolloutRecord ended = TestNetwork.lastRollout(network.awaitComplete());
        assertThat(ended.startedAt()).isEqualTo(begun.startedAt());
        assertThat(ended.outcome()).isEqualTo(RolloutOutcome.COMPLETE);
        assertThat(ended.waves()).isEqualTo(4);
        assertThat(network.status().image()).isEqualTo(image);
    }

    private long podsWith(String image) {
        return network.pods().stream()
                .filter(pod -> pod.getSpec().getContainers().getFirst().getImage().equals(image))
                .count();
    }

    private void awaitOwnedByNetwork() {
        Eventually.await("the network to own the volumes", () -> owners().equals(Set.of("TimeNetwork")));
    }

    private static String retainAll() {
        return IntStream.range(0, TestNetwork.MASTERNODES.size())
                .mapToObj(
                        "{\"op\":\"replace\",\"path\":\"/spec/masternodes/%d/storage/reclaim\",\"value\":\"Retain\"}"
                                ::formatted)
                .collect(Collectors.joining(",", "[", "]"));
    }

    private List<PersistentVolumeClaim> claims() {
        return cluster.client().persistentVolumeClaims().inNamespace(network.namespace()).list().getItems();
    }

    /** Names the volumes of the claims that are not being deleted. */
    private List<String> volumes() {
        return claims().stream()
                .filter(claim -> !claim.isMarkedForDeletion())
                .map(claim -> claim.getSpec().getVolumeName())
                .toList();
    }

    private Set<String> owners() {
        return claims().stream()
                .flatMap(claim -> claim.getMetadata().getOwnerReferences().stream())
                .map(OwnerReference::getKind)
                .collect(Collectors.toSet());
    }
}
