package io.timecoin.timenet.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.Config;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.Processes;
import io.timecoin.cli.context.ProgramFiles;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.HoldStatus;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.timenet.Timenet;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.local.FakeImages;
import io.timecoin.timenet.local.process.SupervisorProgram;
import io.timecoin.timenet.local.state.NodeProvisioner;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.state.FreePorts;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Networks of the same names on this machine and in two namespaces of two clusters, on which commands run in this
 * process. Each holds a rollout at its canary. Nothing reconciles them, so a command that waits runs into its timeout.
 *
 * <p>The default kubeconfig has the contexts {@code prod}, which is current, and {@code other}; both are in the
 * namespace {@code live}. The file {@code ~/second} has the same contexts in {@code staging}, and {@code other} is
 * current.
 */
final class Places implements AutoCloseable {
    static final String STABLE = "time-node:1.0.0";
    static final String CANARY = "time-node:1.0.1";
    static final String NEWER = "time-node:1.0.2";
    static final String HERE = "local";
    static final List<String> ALL = List.of(HERE, "prod/live", "prod/staging", "other/live", "other/staging");
    static final String OPERATOR = "time-system/deployments/time-operator";

    final CliContext context;
    final FakeApiServer prod = new FakeApiServer();
    final FakeApiServer other = new FakeApiServer();
    final PortBlock ports = FreePorts.block();

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final List<Process> supervisors = new ArrayList<>();
    private final Path home;

    Places(Path home) throws IOException {
        this(home, Optional.empty());
    }

    /** With a checkout, the example manifest is found, but a local network's images would be built again. */
    Places(Path home, Optional<Path> checkout) throws IOException {
        this.home = home;
        PrintStream stream = new PrintStream(written, true, UTF_8);
        // No program can start from this Java, so no command leaves a process behind.
        context =
                new CliContext(
                        Directories.find(Map.of(), home, _ -> {}),
                        Path.of("/usr/bin/false"),
                        checkout,
                        Clock.systemUTC(),
                        new Terminal(stream, stream, false),
                        new ProgramFiles(List.of(), Optional.empty(), home));
        for (String image : List.of(STABLE, CANARY, NEWER)) {
            FakeImages.add(ImageStore.of(context), image, Map.of(), home);
        }
        Stream.of(prod, other).forEach(cluster -> cluster.put(OPERATOR, operator(Optional.empty(), 1)));
        writeKubeconfig("second", "other", "staging");
        System.setProperty(Config.KUBERNETES_KUBECONFIG_FILE, writeKubeconfig("config", "prod", "live").toString());
    }

    Path writeKubeconfig(String file, String current, String namespace) throws IOException {
        return Files.writeString(
                home.resolve(file),
                """
                current-context: %s
                contexts:
                - {name: prod, context: {cluster: prod, user: me, namespace: %2$s}}
                - {name: other, context: {cluster: other, user: me, namespace: %2$s}}
                clusters: [{name: prod, cluster: {server: "%3$s"}}, {name: other, cluster: {server: "%4$s"}}]
                users: [{name: me, user: {token: for-a-test}}]
                """
                        .formatted(current, namespace, prod.uri(), other.uri()));
    }

    /** Returns an operator's Deployment, with the namespaces that the chart has given it. */
    static ObjectNode operator(Optional<String> watched, int ready) {
        String variable = "{name: QUARKUS_OPERATOR_SDK_CONTROLLERS_TIMENETWORK_NAMESPACES, value: '%s'}";
        return FakeApiServer.parse(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {labels: {app.kubernetes.io/name: time-operator}}
                spec: {template: {spec: {containers: [{name: operator, image: operator, env: [%s]}]}}}
                status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: %d}
                """
                        .formatted(watched.map(variable::formatted).orElse(""), ready));
    }

    /** Returns a manifest with this content of {@code metadata}. */
    static String manifest(String metadata, String image) {
        return """
        apiVersion: time-coin.io/v1alpha1
        kind: TimeNetwork
        metadata: {%s}
        spec:
          image: %s
          chain: {network: Testnet, blockInterval: 2s, admission: Free}
          masternodes: [{name: gold, tier: Gold, replicas: 3, storage: {reclaim: Retain}}]
        """
                .formatted(metadata, image);
    }

    Path write(String file, String text) throws IOException {
        return Files.writeString(home.resolve(file), text);
    }

    /** Creates a network, given as {@code PLACE/NAME}, in place of any other of that name. */
    void create(String network, boolean paused) throws IOException {
        remove(network);
        String name = nameOf(network);
        ManifestLoader manifests = new ManifestLoader();
        TimeNetwork stable =
                manifests
                        .load(
                                new ByteArrayInputStream(manifest("name: " + name, STABLE).getBytes(UTF_8)),
                                name,
                                _ -> {})
                        .network();
        TimeNetwork wanted = manifests.withPaused(manifests.withImage(stable, CANARY), paused);
        TimeNetworkStatus status =
                TimeNetworkStatus.builder()
                        .observedGeneration(1L)
                        .phase(Phase.ROLLING_OUT)
                        .image(STABLE)
                        .stable(new StableRevision(Revision.of(stable.getSpec()).id(), STABLE, Map.of()))
                        .rollout(
                                RolloutStatus.builder("canary", CANARY, RolloutStep.UPGRADING, Instant.EPOCH)
                                        .hold(new HoldStatus(Instant.EPOCH, Instant.EPOCH, null))
                                        .waitingFor("the canary of the stored status")
                                        .build())
                        .build();
        if (network.startsWith(HERE)) {
            createHere(folder(name), wanted, status);
        } else {
            wanted.setStatus(status);
            clusterOf(network).put(keyOf(network), TimeNetworkCodec.toTree(wanted));
        }
    }

    /** Its supervisor is a process that does nothing. */
    private void createHere(NetworkFolder folder, TimeNetwork wanted, TimeNetworkStatus status) throws IOException {
        wanted.getMetadata().setGeneration(1L);
        StateFiles.write(folder.ports(), ports);
        new NodeProvisioner(folder, ports).prepare(wanted);
        folder.setDesired(wanted);
        folder.setStatus(status);
        Process supervisor = new ProcessBuilder("cat").start();
        supervisors.add(supervisor);
        StateFiles.write(
                folder.supervisorProcess(),
                Map.of(
                        "process", Processes.record(supervisor.toHandle(), "", 0),
                        "program", SupervisorProgram.of(context.program()).id()));
    }

    void remove(String network) {
        if (network.startsWith(HERE)) {
            StateFiles.deleteTree(folder(nameOf(network)).path());
        } else {
            clusterOf(network).remove(keyOf(network));
        }
    }

    NetworkFolder folder(String name) {
        return Networks.of(context).network(name);
    }

    FakeApiServer clusterOf(String network) {
        return network.startsWith("prod/") ? prod : other;
    }

    private static String nameOf(String network) {
        return network.substring(network.lastIndexOf('/') + 1);
    }

    /** Returns the key of a network on its cluster. */
    static String keyOf(String network) {
        return network.split("/", -1)[1] + "/timenetworks/" + nameOf(network);
    }

    /** The exit code and the output of a command, and the networks or other objects that it has changed. */
    record Run(int code, String output, Set<String> changed) {}

    /** Runs a command line, in which {@code ~} is the home. */
    Run run(String line) {
        return run(List.of(line.split(" +")));
    }

    Run run(List<String> words) {
        written.reset();
        Map<String, String> before = state();
        int code =
                Timenet.run(
                        context, words.stream().map(word -> word.replace("~", home.toString())).toArray(String[]::new));
        Map<String, String> after = state();
        Set<String> changed = new TreeSet<>(before.keySet());
        changed.addAll(after.keySet());
        changed.removeIf(key -> before.getOrDefault(key, "").equals(after.getOrDefault(key, "")));
        return new Run(code, written.toString(UTF_8), changed);
    }

    private Map<String, String> state() {
        Map<String, String> state = new TreeMap<>();
        Map.of("prod/", prod, "other/", other)
                .forEach((name, cluster) ->
                        cluster.objects()
                                .forEach((key, object) ->
                                        state.merge(name + ownerOf(key), object.toString(), String::concat)));
        for (Path folder : StateFiles.entries(context.directories().networks())) {
            state.put(HERE + "/" + folder.getFileName(), filesOf(folder));
        }
        return state;
    }

    /** The Lease of a network's funding key counts as part of that network. */
    private static String ownerOf(String key) {
        return key.replace("/timenetworks/", "/").replaceFirst("/leases/(.*)-funding$", "/$1");
    }

    private static String filesOf(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .sorted()
                    .map(file -> file + "\n" + StateFiles.readText(file).orElseThrow())
                    .collect(Collectors.joining("\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        System.clearProperty(Config.KUBERNETES_KUBECONFIG_FILE);
        supervisors.forEach(Process::destroy);
        prod.close();
        other.close();
    }
}
