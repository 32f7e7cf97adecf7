package io.timecoin.operator.controller.cluster;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.controller.RunningOperator;
import io.timecoin.operator.controller.observe.ClusterView;
import io.timecoin.operator.platform.Masternodes;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.simulation.Behaviour;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A namespace with one network, its scripted nodes, and the operator. */
final class TestCluster implements AutoCloseable {
    /**
     * Four masternodes with one-second blocks, and gates that complete within seconds. A rollout reconciles once per
     * gate interval, so a shorter interval costs more CPU and saves little time.
     */
    static final String YAML =
            """
            apiVersion: time-coin.io/v1alpha1
            kind: TimeNetwork
            metadata: {name: testnet}
            spec:
              image: time-node:1.0.0
              chain: {network: Testnet, blockInterval: 1s}
              masternodes:
              - {name: gold, tier: Gold, replicas: 2}
              - {name: silver, tier: Silver}
              - {name: free, tier: Free}
              rollout:
                progressDeadline: 1m
                probation: 0s
                gates: {interval: 500ms, samples: 2, handshakes: {stableFor: 500ms}, blocks: {minAdvance: 1}}
            """;

    /** The name of the Lease in leader election tests. */
    static final String LEASE = "operators-of-a-test";

    final KubernetesClient client;
    final ScriptedNodes nodes;
    private final Function<String, KubernetesClient> operatorClients;
    private final String namespace = "test-" + UUID.randomUUID();
    private final Watches watches;
    private final StatefulSetController controller;
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private @Nullable RunningOperator operator;

    TestCluster(ApiServer.Running server) {
        this(server, YAML);
    }

    /** Uses the nodes of this manifest instead of the default one. */
    TestCluster(ApiServer.Running server, String yaml) {
        this(server, yaml, _ -> server.client());
    }

    /** {@code operatorClients} creates the operator's clients for a namespace. */
    TestCluster(ApiServer.Running server, String yaml, Function<String, KubernetesClient> operatorClients) {
        this(server, yaml, operatorClients, new ScriptedNodes(Duration.ofSeconds(1)));
    }

    /** Uses scripted nodes that the test provides. */
    TestCluster(
            ApiServer.Running server,
            String yaml,
            Function<String, KubernetesClient> operatorClients,
            ScriptedNodes scripted) {
        this.operatorClients = operatorClients;
        client = server.admin();
        watches = server.watches();
        client.resource(TestObjects.restrictedNamespace(namespace)).create();
        client.resource(TestObjects.serviceAccount(namespace, "default")).create();
        nodes = scripted;
        TimeNetworkSpec spec = TimeNetworkCodec.parse(yaml).getSpec();
        for (Masternodes.Desired wanted : Masternodes.of(spec)) {
            MasternodePool pool = wanted.pool();
            nodes.add(wanted.name(), pool.name(), pool.tier());
        }
        controller =
                new StatefulSetController(
                        client,
                        watches,
                        namespace,
                        nodes,
                        List.of(
                                new VolumeController(client, watches, namespace)::step,
                                new PreflightController(client, watches, namespace)::step,
                                new GarbageCollector(client, watches, namespace)::step,
                                new DisruptionController(client, watches, namespace)::step));
        startOperator();
    }

    /** Runs the operator with only the RBAC permissions of {@code manifests/operator}. */
    static TestCluster installed(ApiServer.Running server) {
        return installed(server, YAML);
    }

    static TestCluster installed(ApiServer.Running server, String yaml) {
        server.install();
        return new TestCluster(server, yaml, _ -> server.clientOf("time-system", "time-operator"));
    }

    void startOperator() {
        operator = newOperator(operatorClients.apply(namespace), Optional.empty());
    }

    /** Stops the simulated Kubernetes controllers. */
    void stopControllers() {
        controller.close();
    }

    /** Starts another operator for this cluster. The caller closes it. */
    RunningOperator newOperator(KubernetesClient with, Optional<LeaderElectionConfiguration> election) {
        return new RunningOperator(with, namespace, (pod, _) -> nodes.addressOf(pod), registry, election);
    }

    void stopOperator() {
        if (operator != null) {
            operator.close();
            operator = null;
            // Otherwise the registry keeps these in place of the next operator's gauges.
            Search.in(registry).gauges().forEach(registry::remove);
        }
    }

    /** Creates a quota with its status, from which the API server counts usage. */
    ResourceQuota limit(ResourceQuota quota) {
        ResourceQuota created = client.resource(quota).create();
        created.setStatus(quota.getStatus());
        return client.resource(created).updateStatus();
    }

    void createClaim(String name) {
        client.resource(TestObjects.claim(namespace, name)).create();
    }

    /** Marks the Job as succeeded, as the Job controller would. */
    void succeed(Job job) {
        client.resource(TestObjects.succeeded(job)).updateStatus();
    }

    /** Deletes the network. Its objects are removed asynchronously. */
    void deleteNetwork() {
        client.resources(TimeNetwork.class).inNamespace(namespace).withName("testnet").delete();
    }

    /** Waits until the condition of this type has this reason, and returns it. */
    Condition awaitCondition(String type, String reason) {
        TimeNetworkStatus told = await(type + " " + reason, now -> condition(now, type, reason).isPresent());
        return condition(told, type, reason).orElseThrow();
    }

    private static Optional<Condition> condition(TimeNetworkStatus status, String type, String reason) {
        return status.conditions().stream()
                .filter(one -> one.getType().equals(type) && one.getReason().equals(reason))
                .findFirst();
    }

    /** The number of failed reconciles. */
    long failures() {
        return RunningOperator.failures(registry);
    }

    /** The value of an operator gauge, selected by label and value pairs. */
    double gauge(String name, String... labels) {
        return registry.get(name).tags(labels).gauge().value();
    }

    String namespace() {
        return namespace;
    }

    /** Applies a spec whose nodes have this behaviour. */
    void apply(String yaml, Behaviour behaviour) {
        TimeNetwork network = TimeNetworkCodec.parse(yaml);
        nodes.define(Revision.of(network.getSpec()), behaviour);
        for (Masternodes.Desired wanted : Masternodes.of(network.getSpec())) {
            nodes.prepare(wanted.name(), wanted.pool().name(), wanted.pool().tier());
        }
        network.getMetadata().setNamespace(namespace);
        client.resource(network).fieldManager("people").forceConflicts().serverSideApply();
    }

    /** Creates the default network and waits until it runs. */
    void bootstrap() {
        bootstrap(YAML);
    }

    void bootstrap(String yaml) {
        apply(yaml, Behaviour.GOOD);
        await("Running", status -> isComplete(status));
        awaitTrue("with bound volumes", this::areVolumesBound);
        awaitTrue(
                "with volumes that no StatefulSet owns",
                () -> !ownersOf(PersistentVolumeClaim.class).contains("StatefulSet"));
        awaitTrue("counted by its budget", this::isCounted);
        awaitTrue("checkpointed", () -> find(ConfigMap.class, "testnet-rollouts").isPresent());
    }

    private boolean areVolumesBound() {
        return all(PersistentVolumeClaim.class).stream()
                .allMatch(claim -> "Bound".equals(claim.getStatus().getPhase()));
    }

    /** Whether the budgets count all Pods, which is the simulated controllers' last write for a new network. */
    private boolean isCounted() {
        return all(Pod.class).size()
                == all(PodDisruptionBudget.class).stream()
                        .mapToInt(budget -> budget.getStatus().getCurrentHealthy())
                        .sum();
    }

    static boolean isComplete(TimeNetworkStatus status) {
        return status.stable() != null && status.rollout() != null && status.rollout().completedAt() != null;
    }

    /** Whether the nodes were notified that the rollout is complete. */
    static boolean isFinalized(TimeNetworkStatus status) {
        return status.rollout() != null && status.rollout().finalizedAt() != null;
    }

    TimeNetworkStatus status() {
        return Optional.ofNullable(client.resources(TimeNetwork.class).inNamespace(namespace).withName("testnet").get())
                .map(TimeNetwork::getStatus)
                .orElseGet(() -> TimeNetworkStatus.builder().build());
    }

    /** Polls the watch, and confirms with the API server: the watch may still show an earlier status. */
    TimeNetworkStatus await(String what, Predicate<TimeNetworkStatus> condition) {
        return Polling.until(
                what,
                () -> Optional.of(watchedStatus()).filter(condition).map(_ -> status()).filter(condition),
                this::status);
    }

    private TimeNetworkStatus watchedStatus() {
        return watches.networks(namespace).stream()
                .filter(network -> network.getMetadata().getName().equals("testnet"))
                .findFirst()
                .map(network -> network.getAdditionalProperties().get("status"))
                .map(status -> client.getKubernetesSerialization().convertValue(status, TimeNetworkStatus.class))
                .orElseGet(() -> TimeNetworkStatus.builder().build());
    }

    /**
     * Waits until the reconcile that finalized the rollout has ended, which shows when the next one polls the nodes.
     */
    void awaitIdle() {
        await("finalized", TestCluster::isFinalized);
        long asked = nodes.asked();
        awaitTrue("reconciled again", () -> nodes.asked() > asked);
    }

    /** Waits because the operator emits events shortly after it stores the status. */
    void awaitEvents(String... reasons) {
        awaitTrue("told " + List.of(reasons), () -> eventReasons().containsAll(List.of(reasons)));
    }

    void awaitTrue(String what, BooleanSupplier condition) {
        Polling.untilTrue(what, condition, this::status);
    }

    <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
        return Optional.ofNullable(client.resources(kind).inNamespace(namespace).withName(name).get());
    }

    <T extends HasMetadata> List<T> all(Class<T> kind) {
        return client.resources(kind).inNamespace(namespace).withLabel(Labels.NETWORK, "testnet").list().getItems();
    }

    /** Deletes an object without a grace period, as a controller or the kubelet finally does. */
    void remove(HasMetadata object) {
        client.resource(object).withGracePeriod(0).delete();
    }

    /** A StatefulSet of another network of this namespace. */
    Optional<StatefulSet> firstStatefulSetOf(String network) {
        return client
                .apps()
                .statefulSets()
                .inNamespace(namespace)
                .withLabel(Labels.NETWORK, network)
                .list()
                .getItems()
                .stream()
                .findFirst();
    }

    /** The holder of the {@link #LEASE}. */
    Optional<String> leader() {
        return find(Lease.class, LEASE)
                .map(lease -> lease.getSpec().getHolderIdentity())
                .filter(holder -> !holder.isEmpty());
    }

    /** UIDs of the Pods. */
    List<String> podIds() {
        return all(Pod.class).stream().map(pod -> pod.getMetadata().getUid()).sorted().toList();
    }

    /** Every object of the network with its resource version. */
    SortedMap<String, String> versions() {
        SortedMap<String, String> versions = new TreeMap<>();
        for (Class<? extends HasMetadata> kind : ClusterView.KINDS) {
            for (HasMetadata object : all(kind)) {
                versions.put(
                        object.getKind() + "/" + object.getMetadata().getName(),
                        object.getMetadata().getResourceVersion());
            }
        }
        return versions;
    }

    /** Kind of the controlling owner of every object of the network. */
    List<String> ownersOfAll() {
        return ClusterView.KINDS.stream()
                .flatMap(kind -> all(kind).stream())
                .map(object ->
                        object.getMetadata().getOwnerReferences().stream()
                                .map(owner -> owner.getKind())
                                .findFirst()
                                .orElse("nobody: " + object.getMetadata().getName()))
                .toList();
    }

    /** The kinds of all owners of these objects. */
    Set<String> ownersOf(Class<? extends HasMetadata> kind) {
        return all(kind).stream()
                .flatMap(object -> object.getMetadata().getOwnerReferences().stream())
                .map(OwnerReference::getKind)
                .collect(Collectors.toSet());
    }

    List<String> eventMessages() {
        return client.v1().events().inNamespace(namespace).list().getItems().stream().map(Event::getMessage).toList();
    }

    List<String> eventReasons() {
        return client.v1().events().inNamespace(namespace).list().getItems().stream().map(Event::getReason).toList();
    }

    @Override
    public void close() {
        // Even if the API server fails, a rerun must find the nodes' ports free.
        try (nodes;
                controller) {
            stopOperator();
            client.resources(TimeNetwork.class).inNamespace(namespace).delete();
        }
        // The API server has only 254 Service IPs, and nothing collects garbage from here on.
        // One request for all of them can exceed the client's timeout.
        client.services().inNamespace(namespace).resources().forEach(service -> service.delete());
    }
}
