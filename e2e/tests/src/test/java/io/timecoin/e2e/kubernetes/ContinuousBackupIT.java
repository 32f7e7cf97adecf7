package io.timecoin.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.timecoin.api.Calls;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.e2e.Command;
import io.timecoin.e2e.CommandResult;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.Timenet;
import io.timecoin.node.crypto.Hash;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.wallet.OwnedKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A network loses its namespace under payments, twice, and the manual's one command brings it back. */
@OnCluster(ClusterLayout.ONE_NODE)
@Order(5)
class ContinuousBackupIT {
    private static final Names NAMES = new Names("testnet");
    private static final Duration PROMISE = Duration.ofSeconds(60);
    private static final Duration OUTAGE = Duration.ofMinutes(5);
    private static final Pattern COMPLETE = Pattern.compile("everything that was final at (\\S+)");

    private final TestCluster cluster;
    private final Path folder;
    private final TestNetwork network;
    private final TestStore store;
    private final Timenet timenet;

    /** The payments that each later chain must have. */
    private final Set<Hash> kept = new HashSet<>();

    ContinuousBackupIT(TestCluster cluster, @TempDir Path folder) {
        this.cluster = cluster;
        this.folder = folder;
        network = new TestNetwork(cluster);
        store = new TestStore(cluster, folder);
        timenet = Timenet.forClusters(folder);
    }

    @AfterEach
    void remove() {
        network.remove();
        store.close();
    }

    @Test
    @Timeout(value = 45, unit = TimeUnit.MINUTES) // two restores, and an outage of five minutes
    void everyPaymentThatWasFinalAMinuteBeforeTheLossIsInTheRestoredChainOnce() throws Exception {
        assumeTrue(TestStore.isInstalled(), "needs minio and rclone in PATH");
        assumeTrue(Command.isThere("age"), "needs age in PATH");
        store.start("backups");
        timenet.shell("age-keygen -o " + identity()).succeeded();
        createCredentials();
        network.createClaim("backups");
        network.apply(writeManifest(1));
        network.awaitComplete();
        awaitCurrent();
        String oldToken = token();

        loseUnderPayments(_ -> backUpAndScale());
        assertThat(token()).isNotEqualTo(oldToken);

        // No full copy of the new branch exists yet.
        loseUnderPayments(this::surviveOutageOfTheStore);
        hibernateAndRehearse();
    }

    /** The new key is in no full copy. */
    private void backUpAndScale() {
        network.kubectl("create", "job", "now", "--from", "cronjob/testnet-backup");
        network.await("backed up", status -> TestNetwork.isTrue(status, "BackedUp"));
        network.apply(writeManifest(2));
        network.await(
                "scaled, with its keys in the store",
                status ->
                        network.isAboutSpec(status)
                                && TestNetwork.isTrue(status, "Scaled")
                                && TestNetwork.isTrue(status, "KeysBackedUp"));
    }

    /** The uploader is killed in the middle, so it must find its place in the store. */
    private void surviveOutageOfTheStore(PayingClient client) {
        awaitCurrent();
        store.setReachable(false);
        Instant end = Instant.now().plus(OUTAGE);
        Condition lagging = lag(network.await("lagging", status -> lag(status).getMessage().contains("unreachable")));
        assertThat(lagging.getStatus()).isEqualTo("False");
        assertThat(lagging.getMessage()).contains("a restore would lose what has become final since");
        System.out.println("with the store down: " + lagging.getMessage());
        network.kubectl("delete", "pod", "-l", Labels.BACKUP_LOG_OF);
        payUntil(client, end);

        assertThat(lag(network.status()).getStatus()).isEqualTo("False");
        assertThat(client.failures()).isEmpty();
        store.setReachable(true);
        awaitCurrent();
    }

    private void loseUnderPayments(Consumer<PayingClient> before) throws Exception {
        Instant lostAt;
        Map<Hash, Instant> seenFinal;
        try (LocalPortForward forward = network.forward("gold-0");
                PayingClient client = new PayingClient(accessBy(forward), fundingKey())) {
            client.start();
            client.timeFinality();
            Instant minutePassed = Instant.now().plus(PROMISE.multipliedBy(3).dividedBy(2));
            before.accept(client);
            payUntil(client, minutePassed);
            lostAt = Instant.now();
            network.destroyNamespace();
            seenFinal = client.seenFinal();
        }
        Matcher complete = COMPLETE.matcher(restore());
        assertThat(complete.find()).isTrue();
        Set<Hash> promised = finalBefore(seenFinal, lostAt.minus(PROMISE));
        assertThat(promised).isNotEmpty();
        kept.addAll(promised);
        kept.addAll(finalBefore(seenFinal, Instant.parse(complete.group(1))));

        List<Hash> inChain = awaitInChain();

        assertThat(inChain).doesNotHaveDuplicates();
        Set<Hash> lost = new HashSet<>(finalBefore(seenFinal, lostAt));
        inChain.forEach(lost::remove);
        Instant firstLost = lost.stream().map(seenFinal::get).min(Comparator.naturalOrder()).orElse(lostAt);
        System.out.printf(
                "%d payments were final a minute before the loss; %d later ones are lost, those of the last %d s%n",
                promised.size(), lost.size(), Duration.between(firstLost, lostAt).toSeconds());
    }

    private String restore() {
        assertThat(restore("--rewind", "--yes").output()).contains("there is no Secret s3");
        createCredentials();
        Instant start = Instant.now();
        String output = restore("--rewind", "--yes").succeeded().output();
        System.out.println(output + "\nrestored in " + Duration.between(start, Instant.now()).toSeconds() + " s");
        assertThat(output).contains("5 of the 5 voters", "payments are final");
        assertThat(restore("--rewind").succeeded().output()).contains("nothing is restored again");
        return output;
    }

    private CommandResult restore(String... options) {
        Stream<String> files = Stream.of("restore", manifest().toString(), "--identity", identity());
        return timenet.run(network.withOptions(Stream.concat(files, Stream.of(options)).toArray(String[]::new)));
    }

    /** While the network sleeps, nothing else writes to the store. */
    private void hibernateAndRehearse() {
        network.patch("{\"spec\":{\"hibernated\":true}}");
        network.await("asleep", status -> "Hibernated".equals(lag(status).getReason()));
        Eventually.await(
                "no uploader",
                () -> network.kubectl("get", "pods", "-l", Labels.BACKUP_LOG_OF, "-o", "name").isBlank());
        String objects = store.rclone("lsf", "-R", "store:backups");

        assertThat(restore("--rehearse").succeeded().output()).contains("are enough");
        assertThat(store.rclone("lsf", "-R", "store:backups")).isEqualTo(objects);
        assertThat(network.pods()).isEmpty();

        network.patch("{\"spec\":{\"hibernated\":false}}");
        awaitCurrent();
        assertThat(restore("--rehearse").succeeded().output()).as("a log without a gap").contains("are enough");
        assertNoRewindBesideTheRunningChain();
    }

    private void assertNoRewindBesideTheRunningChain() {
        TestNetwork elsewhere = new TestNetwork(cluster);
        try {
            createCredentials(elsewhere);
            Path copy = folder.resolve("elsewhere.yaml");
            write(copy, yaml(elsewhere, 2));
            CommandResult refused =
                    timenet.run(
                            elsewhere.withOptions(
                                    "restore", copy.toString(), "--identity", identity(), "--rewind", "--yes"));

            assertThat(refused.output()).contains("a node of this chain still runs");
            assertThat(elsewhere.kubectl("get", "tnet,secrets", "-o", "name").lines()).containsExactly("secret/s3");
        } finally {
            elsewhere.remove();
        }
    }

    /** Returns the transactions of all blocks, once those have every kept payment. */
    private List<Hash> awaitInChain() throws IOException {
        List<Hash> txids = new ArrayList<>();
        AtomicLong read = new AtomicLong();
        try (LocalPortForward forward = network.forward("gold-0");
                RpcClient node = new RpcClient(accessBy(forward))) {
            Eventually.await(
                    "every kept payment in a block",
                    () -> {
                        try {
                            for (long head = node.call(Calls.blockCount()); read.get() < head; read.incrementAndGet()) {
                                node.call(Calls.rawBlock(read.get() + 1))
                                        .transactions()
                                        .forEach(one -> txids.add(one.txid()));
                            }
                        } catch (RpcException | InterruptedException e) {
                            throw new AssertionError("cannot read block " + (read.get() + 1), e);
                        }
                        return new HashSet<>(txids).containsAll(kept);
                    });
        }
        return txids;
    }

    private static Set<Hash> finalBefore(Map<Hash, Instant> seenFinal, Instant time) {
        return seenFinal.entrySet().stream()
                .filter(seen -> seen.getValue().isBefore(time))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static void payUntil(PayingClient client, Instant end) {
        do {
            client.awaitMorePayments(10);
        } while (Instant.now().isBefore(end));
    }

    private void awaitCurrent() {
        network.await("backed up continuously", status -> TestNetwork.isTrue(status, "BackupCurrent"));
    }

    private static Condition lag(TimeNetworkStatus status) {
        return ConditionType.BACKUP_CURRENT.findIn(status).orElseThrow();
    }

    private String identity() {
        return folder.resolve("owner.key").toString();
    }

    private Path manifest() {
        return folder.resolve("testnet.yaml");
    }

    private String writeManifest(int free) {
        String yaml = yaml(network, free);
        write(manifest(), yaml);
        return yaml;
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The slots are long enough for extra blocks between them. */
    private String yaml(TestNetwork of, int free) {
        return of.yaml("Delete")
                        .replace("blockInterval: 4s", "blockInterval: 15s")
                        .replace("tier: Free, replicas: 1", "tier: Free, replicas: " + free)
                + "  backup: {schedule: '@yearly', claimName: backups, keyRecipients: [%s], objectStore: {url: 's3://backups/testnet', endpoint: '%s', credentialsSecret: s3}}\n"
                        .formatted(
                                timenet.shell("age-keygen -y " + identity()).succeeded().output().strip(),
                                store.endpoint());
    }

    private void createCredentials() {
        createCredentials(network);
    }

    private static void createCredentials(TestNetwork in) {
        in.kubectl(
                "create",
                "secret",
                "generic",
                "s3",
                "--from-literal=AWS_ACCESS_KEY_ID=" + TestStore.ACCESS_KEY,
                "--from-literal=AWS_SECRET_ACCESS_KEY=" + TestStore.SECRET_KEY);
    }

    private String token() {
        return network.secret(NAMES.rpcClientSecret(), "token");
    }

    private OwnedKey fundingKey() {
        return OwnedKey.of(MasternodeKey.parse(network.secret(NAMES.fundingSecret(), Names.KEY_ENTRY)).seed());
    }

    private NodeAccess accessBy(LocalPortForward forward) {
        return new NodeAccess(URI.create("http://127.0.0.1:" + forward.getLocalPort()), Optional.of(token()));
    }
}
