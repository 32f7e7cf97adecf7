package io.timecoin.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.bench.wan.Wan;
import io.timecoin.bench.wan.WanConditions;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.StandbyStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One chain on three machines that are an ocean apart: a network of four masternodes, two more that joined with its
 * join string, and a single host. No machine has a quorum alone.
 */
final class ThreeOwners implements AutoCloseable, Reportable {
    private static final int MASTERNODES = 7;
    private static final int QUORUM = 5;
    private static final String STOPS = " stopping because=";
    private static final String STARTS = " chain restored ";
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Pattern ADDRESS = Pattern.compile("TIME0\\w+");
    private static final WanConditions OCEAN = new WanConditions(Duration.ofMillis(150), 0.5);

    /** With this strategy, only the masternodes' coordinated shutdown protects the quorum. */
    private static final String ALL_AT_ONCE =
            "  rollout: {strategy: AllAtOnce, gates: {interval: 1s, handshakes: {stableFor: 4s}}}\n";

    private static final String FOUNDED =
            """
            apiVersion: time-coin.io/v1alpha1
            kind: TimeNetwork
            metadata: {name: testnet}
            spec:
              image: time-node:1.8.0
              chain: {network: Testnet, blockInterval: 5s, admission: Free}
              masternodes: [{name: free, tier: Free, replicas: 4}]
            """;

    private final Lan lan = new Lan();
    private final Wan wan = lan.stretch(OCEAN);
    private final Path folder;
    private final Timenet founder;
    private final Timenet joiner;
    private final Host host;

    /**
     * @param given a directory that the host can read
     */
    ThreeOwners(Path folder, Path given) {
        this.folder = folder;
        founder = new Timenet(folder.resolve("founder"), lan.plug().namespace());
        joiner = new Timenet(folder.resolve("joiner"), lan.plug().namespace());
        host = new Host("single", lan.plug().namespace().name(), given);
    }

    /** Follows docs/join.md until all seven masternodes sign blocks. The three new nodes sync across the ocean. */
    void start(String packaged) throws IOException {
        Path file = Files.writeString(folder.resolve("founded.yaml"), FOUNDED + ALL_AT_ONCE);
        Command.atOnce(
                List.of(
                        () -> host.install(packaged),
                        () ->
                                founder.run("up", file.toString(), "--advertise", lan.ports().getFirst().address())
                                        .succeeded()));
        Eventually.await("the newest rules on a new chain", () -> requireNonNull(chain().rules()).next() == null);
        String line = requireNonNull(chain().join());
        Path joined = folder.resolve("joined.yaml");
        Command.atOnce(List.of(() -> joinWithTwo(line, joined), () -> joinWithHost(line)));
        Files.writeString(joined, ALL_AT_ONCE, StandardOpenOption.APPEND);
        joiner.run("up", joined.toString()).succeeded();
        endorseGuests();
        awaitAll();
    }

    /**
     * Registration grants no vote. The joiner's status shows the command to ask for, and the founder endorses all three
     * standbys.
     */
    private void endorseGuests() {
        Eventually.await("three standbys", () -> requireNonNull(chain().seats()).standbys() == 3);
        assertThat(chain().members()).isEqualTo(4);
        assertThat(joiner.run("status").succeeded().output()).containsPattern("timenet endorse \\w{64} \\w{64}");
        Stream<String> guests = requireNonNull(chain().seats()).waiting().stream().map(StandbyStatus::nodeId);
        founder.run(Stream.concat(Stream.of("endorse"), guests).toArray(String[]::new)).succeeded();
    }

    private void joinWithTwo(String line, Path file) {
        pay(joiner.run("join", line, "--masternodes=2", "--network=testnet", "--file=" + file).succeeded().output());
    }

    private void joinWithHost(String line) {
        host.run(
                "time-node",
                "init",
                "--join",
                line,
                "--name",
                "free-0",
                "--advertise",
                lan.ports().getLast().address() + ":24100");
        host.run("systemctl", "enable", "--now", "time-node");
        Eventually.await("a host that follows the chain", host::isReady);
        pay(wallet("wallet create"));
        Eventually.await("coins on the host", () -> wallet("wallet balance").contains("10.0"));
        wallet("masternode join --key /etc/time/key.pem --tier Free --name free-0");
    }

    private String wallet(String command) {
        return host.run("sh", "-c", "HOME=/run/owner TIME_WALLET_PASSPHRASE='of a test' time-cli " + command);
    }

    private void pay(String saidWithAddress) {
        founder.run("faucet", ADDRESS.matcher(saidWithAddress).results().findFirst().orElseThrow().group(), "10")
                .succeeded();
    }

    /** Pays through the founder's nodes while the action runs. Fails if a payment is lost. */
    void underPayments(Runnable action) {
        Load.during(founder.start(Load.arguments(10)), action);
    }

    /** All three owners upgrade simultaneously. Fails if the quorum is lost. */
    void upgrade(String image, String packaged) {
        Instant began = Instant.now();
        long starts = host.starts();
        List<Runnable> upgrades =
                List.of(
                        () -> founder.run("upgrade", "--image", image).succeeded(),
                        () -> joiner.run("upgrade", "--image", image).succeeded(),
                        () -> host.install(packaged));

        Command.atOnce(upgrades);

        Eventually.await("the restart of the host", () -> host.starts() > starts);
        awaitAll();
        assertQuorumStayed(began);
    }

    /**
     * Loses every packet between the machines until two blocks are overdue. The chain must continue without a restart.
     */
    void outage() {
        Instant began = Instant.now();
        wan.setOutage(true);
        Eventually.await(
                "two overdue blocks",
                () ->
                        wan.counts().lostInOutages() > 0
                                && !Node.hasBlockWithin(host.status().orElseThrow(), INTERVAL.multipliedBy(3)));
        long halted = Math.max(host.height(), chain().height());

        wan.setOutage(false);
        Instant restored = Instant.now();

        Eventually.await("a block after the outage", () -> host.height() > halted);
        System.out.println(
                "a block came %d ms after an outage of %d s; %s"
                        .formatted(
                                Duration.between(restored, Instant.now()).toMillis(),
                                Duration.between(began, restored).toSeconds(),
                                wan.counts().summary()));
        Eventually.await(
                "that block at the other owners", () -> chain().height() > halted && chainOf(joiner).height() > halted);
        awaitAll();
        assertThat(stopsAndStarts(began)).isEmpty();
    }

    /** Checks that the others granted every stop, and that a quorum ran throughout. */
    private void assertQuorumStayed(Instant since) {
        List<String> changes = stopsAndStarts(since);
        String all = String.join("\n", changes);
        assertThat(changes)
                .filteredOn(line -> line.contains(STOPS))
                .as(all)
                .hasSize(MASTERNODES)
                .allMatch(line -> line.endsWith("SPARED"));
        int running = MASTERNODES;
        for (String change : changes) {
            running += change.contains(STOPS) ? -1 : 1;
            assertThat(running).as("masternodes that run after %s, in%n%s", change, all).isBetween(QUORUM, MASTERNODES);
        }
    }

    private List<String> stopsAndStarts(Instant since) {
        return logs().stream()
                .flatMap(String::lines)
                .filter(line -> line.contains(STOPS) || line.contains(STARTS))
                .filter(line -> Instant.parse(line.substring(0, line.indexOf(' '))).isAfter(since))
                .sorted()
                .toList();
    }

    private List<String> logs() {
        List<String> logs = new ArrayList<>(List.of(host.log()));
        for (Timenet owner : List.of(founder, joiner)) {
            try (Stream<Path> nodes = Files.list(owner.stateFolder().resolve("nodes"))) {
                for (Path node : nodes.toList()) {
                    logs.add(Files.readString(node.resolve("node.log")));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return logs;
    }

    /** Waits until all masternodes are live and the chain is on schedule. */
    void awaitAll() {
        Eventually.await(
                "seven masternodes that make blocks in time",
                () -> host.isReady() && host.isInTime(INTERVAL) && chain().live() == MASTERNODES);
    }

    /** The chain status of the founder's network. */
    ChainStatus chain() {
        return chainOf(founder);
    }

    private static ChainStatus chainOf(Timenet owner) {
        return requireNonNull(requireNonNull(owner.status().getStatus()).chain());
    }

    @Override
    public void report(Path directory) {
        founder.report(directory);
        joiner.report(directory);
    }

    @Override
    public void close() {
        try (lan;
                wan) {
            Command.atOnce(List.of(host::close, joiner::down, founder::down));
        }
    }
}
