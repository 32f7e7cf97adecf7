package io.timecoin.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.timecoin.api.NodeAccess;
import io.timecoin.e2e.Eventually;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.VoterAbstention;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.timenet.kubernetes.ExternalProgram;
import io.timecoin.wallet.OwnedKey;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the volumes of voters with empty ones, and with copies. */
@OnCluster(ClusterLayout.ONE_NODE)
class ReplacedVolumesIT {
    private static final Names NAMES = new Names("testnet");

    /** A full node, so that the client keeps its connection while the voters are replaced. */
    private static final String RPC_POOL =
            "  - {name: rpc, tier: None, resources: {requests: {cpu: 50m}, limits: {memory: 384Mi}}}\n  rollout:";

    private final TestCluster cluster;
    private final TestNetwork network;

    ReplacedVolumesIT(TestCluster cluster) {
        this.cluster = cluster;
        network = new TestNetwork(cluster);
    }

    @AfterEach
    void remove() {
        network.remove();
    }

    @Test
    void paymentsContinueWhileADrainTakesEveryVoterAndItsVolume() throws Exception {
        network.apply(
                network.yaml("Delete")
                        .replace("blockInterval: 4s", "blockInterval: 10s")
                        .replace("  rollout:", RPC_POOL));
        network.awaitComplete();

        try (LocalPortForward forward = network.forward("rpc-0");
                PayingClient client = clientOf(forward)) {
            client.start();
            client.timeFinality();
            Instant began = Instant.now();
            Map<String, String> oldClaims = new HashMap<>();
            for (String voter : TestNetwork.MASTERNODES) {
                oldClaims.put(voter, claim(voter).require().getMetadata().getUid());
                // The claim lasts until its Pod has stopped.
                claim(voter).delete();
                network.evict(voter);
                assertThat(TestNetwork.MASTERNODES)
                        .filteredOn(other -> !other.equals(voter))
                        .as("the voters that must count once %s may be evicted", voter)
                        .allMatch(this::counts);
            }
            oldClaims.forEach((voter, old) ->
                    Eventually.await(
                            voter + " to count on a new claim", () -> isOnAnotherClaim(voter, old) && counts(voter)));
            client.awaitMorePayments(10);
            client.settle();

            System.out.printf(
                    "four volumes were replaced in %d s; the longest time without a final payment was %d ms%n",
                    Duration.between(began, Instant.now()).toSeconds(), client.longestGap().toMillis());
            assertThat(client.failures()).isEmpty();
        }
        network.assertOneHash();
        network.awaitComplete();
    }

    @Test
    void aCopyCountsAsALostDiskUnlessItsOwnerVouchesForIt(@TempDir Path copies) throws IOException {
        assumeTrue(cluster.option().equals("source"), "kind has no volumes that a test can copy");
        network.bringUp();

        oneCopyIsWaitedOut(copies);
        copiesOfAllHaltTheChainUntilTheOwnerVouches(copies);
    }

    private void oneCopyIsWaitedOut(Path copies) {
        network.patch("{\"spec\": {\"hibernate\": [\"gold-0\"]}}");
        replaceWithCopy("gold-0", copies);
        network.patch("{\"spec\": {\"hibernate\": null}}");

        Eventually.await("gold-0 to abstain", () -> isUnverified("gold-0"));
        Eventually.await("gold-0 to count", () -> counts("gold-0"));
        Eventually.await("the new claim in the data of gold-0", () -> isNamedByItsData("gold-0"));
    }

    private void copiesOfAllHaltTheChainUntilTheOwnerVouches(Path copies) throws IOException {
        network.patch("{\"spec\": {\"hibernated\": true}}");
        TestNetwork.MASTERNODES.forEach(voter -> replaceWithCopy(voter, copies));
        network.patch("{\"spec\": {\"hibernated\": false}}");

        TestNetwork.MASTERNODES.forEach(voter -> Eventually.await(voter + " to abstain", () -> isUnverified(voter)));
        long halted = network.height();
        network.await(
                "advised to vouch or to rewind",
                status ->
                        status.conditions().stream()
                                .map(condition -> condition.getMessage())
                                .anyMatch(message ->
                                        message.contains(Labels.DISKS_CURRENT) && message.contains("rewind")));
        assertThat(network.height()).as("the height, although blocks are overdue").isEqualTo(halted);

        ExternalProgram.of("bash", "it runs the manual's command").run("-ec", network.shellSetUp() + vouchCommand());

        TestNetwork.MASTERNODES.forEach(voter -> Eventually.await(voter + " to count", () -> counts(voter)));
        network.awaitHeight(halted + 1);
        network.assertOneHash();
        assertThat(TestNetwork.MASTERNODES).allMatch(this::isNamedByItsData);
    }

    private String vouchCommand() throws IOException {
        return Files.readAllLines(cluster.manifests().resolveSibling("docs/disaster-recovery.md")).stream()
                .filter(line -> line.contains("kubectl annotate") && line.contains(Labels.DISKS_CURRENT))
                .findFirst()
                .orElseThrow();
    }

    /** Does what Velero does: the new claim has the labels and the annotations of the old one, and its files. */
    private void replaceWithCopy(String voter, Path copies) {
        Eventually.await(voter + " to stop", () -> !network.uids().containsKey(network.pod(voter)));
        PersistentVolumeClaim old = claim(voter).require();
        Path copy = copies.resolve(old.getMetadata().getUid());
        copy(volume(voter), copy);
        claim(voter).delete();
        Eventually.await("the end of the claim of " + voter, () -> claim(voter).get() == null);

        Map<String, String> annotations = new HashMap<>(old.getMetadata().getAnnotations());
        annotations.keySet().removeIf(key -> key.startsWith("pv.kubernetes.io/"));
        cluster.client()
                .resource(
                        new PersistentVolumeClaimBuilder()
                                .withNewMetadata()
                                .withName(old.getMetadata().getName())
                                .withNamespace(network.namespace())
                                .withLabels(old.getMetadata().getLabels())
                                .withAnnotations(annotations)
                                .endMetadata()
                                .withNewSpecLike(old.getSpec())
                                .withVolumeName(null)
                                .endSpec()
                                .build())
                .create();
        Eventually.await("a volume for " + voter, () -> claim(voter).require().getSpec().getVolumeName() != null);
        copy(copy, volume(voter));
    }

    private static void copy(Path from, Path to) {
        ExternalProgram.of("cp", "it keeps owners and modes").run("-aT", from.toString(), to.toString());
    }

    private Path volume(String voter) {
        return cluster.volumes().resolve(claim(voter).require().getSpec().getVolumeName());
    }

    private boolean isNamedByItsData(String voter) {
        try {
            return Files.readString(volume(voter).resolve("volume-id"))
                    .strip()
                    .equals(claim(voter).require().getMetadata().getUid());
        } catch (IOException e) {
            throw new AssertionError("cannot read which claim the data of %s names".formatted(voter), e);
        }
    }

    private boolean isOnAnotherClaim(String voter, String old) {
        return Optional.ofNullable(claim(voter).get())
                .filter(live -> !live.getMetadata().getUid().equals(old))
                .isPresent();
    }

    private boolean counts(String voter) {
        return network.node(voter).filter(NodeStatus::counts).isPresent();
    }

    private boolean isUnverified(String voter) {
        return network.node(voter)
                .flatMap(node -> node.readiness().abstention())
                .filter(wait -> wait.cause() == VoterAbstention.Cause.UNVERIFIED_DISK)
                .isPresent();
    }

    private Resource<PersistentVolumeClaim> claim(String voter) {
        return cluster.client().persistentVolumeClaims().inNamespace(network.namespace()).withName(NAMES.claim(voter));
    }

    private PayingClient clientOf(LocalPortForward forward) throws Exception {
        NodeAccess access =
                new NodeAccess(
                        URI.create("http://127.0.0.1:" + forward.getLocalPort()),
                        Optional.of(network.secret(NAMES.rpcClientSecret(), "token")));
        return new PayingClient(
                access,
                OwnedKey.of(MasternodeKey.parse(network.secret(NAMES.fundingSecret(), Names.KEY_ENTRY)).seed()));
    }
}
