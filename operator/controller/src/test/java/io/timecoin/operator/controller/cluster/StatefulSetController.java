package io.timecoin.operator.controller.cluster;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.operator.controller.resources.ConfigMaps;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.rollout.network.ContainerState;
import io.timecoin.operator.rollout.network.Masternode;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the StatefulSet controller and the kubelet for one replica. Creates the Pod, replaces it when the template
 * changes (unless the update strategy leaves that to the operator), and reports its status.
 */
final class StatefulSetController implements AutoCloseable {
    /**
     * The restart count at which the operator reports a crash loop. A real kubelet has a long back-off by then, but
     * scripted nodes restart every two seconds, so without a cap the operator would report a higher count on a busy
     * machine.
     */
    private static final int MOST_RESTARTS = 3;

    private final KubernetesClient client;
    private final Watches watches;
    private final String namespace;
    private final ScriptedNodes nodes;
    private final List<Runnable> others;
    private final Map<String, Instant> startedAt = new LinkedHashMap<>();
    private final Thread steps;

    /** Runs the other simulated controllers before each of its own steps. */
    StatefulSetController(
            KubernetesClient client, Watches watches, String namespace, ScriptedNodes nodes, List<Runnable> others) {
        this.others = others;
        this.client = client;
        this.namespace = namespace;
        this.nodes = nodes;
        this.watches = watches;
        steps = Thread.ofVirtual().start(this::run);
    }

    private void run() {
        while (!Thread.currentThread().isInterrupted()) {
            step();
            Polling.pause();
        }
    }

    /** Conflicts are retried in the next step. */
    private void step() {
        try {
            nodes.tick();
            others.forEach(Runnable::run);
            List<StatefulSet> sets =
                    watches.all(StatefulSet.class, namespace).stream()
                            .filter(set -> Labels.find(set, Labels.NETWORK).equals(Optional.of("testnet")))
                            .sorted(Comparator.comparing(this::masternode))
                            .toList();
            sets.stream()
                    .filter(set -> !isSettled(set))
                    .flatMap(set -> Stream.ofNullable(client.resource(set).get()))
                    .filter(set -> !masternode(set).isEmpty())
                    .forEach(this::follow);
            stopOthers(sets);
        } catch (KubernetesClientException e) {
            System.out.println("[scripted controller] tries again: " + e.getMessage());
        }
    }

    /** Stops the masternodes whose StatefulSet was deleted. */
    private void stopOthers(List<StatefulSet> sets) {
        Set<String> there = sets.stream().map(this::masternode).collect(Collectors.toSet());
        List<String> gone = startedAt.keySet().stream().filter(name -> !there.contains(name)).toList();
        gone.forEach(name -> {
            startedAt.remove(name);
            nodes.stop(name);
        });
    }

    private String masternode(StatefulSet set) {
        return Labels.find(set, Labels.MASTERNODE).orElse("");
    }

    /** Uses the informer caches, which costs no request. They may lag, so callers read again before they act. */
    private boolean isSettled(StatefulSet set) {
        Pod pod = watches.find(Pod.class, namespace, set.getMetadata().getName() + "-0").orElse(null);
        return pod != null
                && pod.getMetadata().getDeletionTimestamp() == null
                && set.getSpec().getReplicas() > 0
                && !(isRolling(set) && !isOfTemplate(pod, set))
                && isSame(pod.getStatus(), status(nodes.masternode(masternode(set))));
    }

    private void follow(StatefulSet set) {
        String name = masternode(set);
        Pod pod = client.pods().inNamespace(namespace).withName(set.getMetadata().getName() + "-0").get();
        if (pod == null && set.getSpec().getReplicas() == 0) {
            nodes.stop(name);
        } else if (pod == null) {
            nodes.stop(name);
            if (claim(set)) {
                create(set, name);
            }
        } else if (pod.getMetadata().getDeletionTimestamp() != null) {
            nodes.stop(name);
            client.resource(pod).withGracePeriod(0).delete();
        } else if (set.getSpec().getReplicas() == 0) {
            client.resource(pod).delete();
        } else if (isRolling(set) && !isOfTemplate(pod, set) && isReady(pod)) {
            client.resource(pod).withGracePeriod(0).delete();
            nodes.stop(name);
            create(set, name);
        } else {
            tell(pod, name);
        }
    }

    /**
     * Creates the template's claim, unless an earlier StatefulSet left one. Returns false while that is being deleted.
     */
    private boolean claim(StatefulSet set) {
        PersistentVolumeClaim template = set.getSpec().getVolumeClaimTemplates().getFirst();
        String claim = "data-" + set.getMetadata().getName() + "-0";
        PersistentVolumeClaim live = client.persistentVolumeClaims().inNamespace(namespace).withName(claim).get();
        if (live != null) {
            return !live.isMarkedForDeletion();
        }
        client.resource(
                        new PersistentVolumeClaimBuilder(template)
                                .withNewMetadata()
                                .withName(claim)
                                .withNamespace(namespace)
                                .withLabels(template.getMetadata().getLabels())
                                .withOwnerReferences(GarbageCollector.ownersOfClaim(set))
                                .endMetadata()
                                .build())
                .create();
        return true;
    }

    private void create(StatefulSet set, String name) {
        Pod pod =
                new PodBuilder()
                        .withMetadata(set.getSpec().getTemplate().getMetadata())
                        .editMetadata()
                        .withName(set.getMetadata().getName() + "-0")
                        .withNamespace(namespace)
                        .addNewOwnerReference()
                        .withApiVersion("apps/v1")
                        .withKind("StatefulSet")
                        .withName(set.getMetadata().getName())
                        .withUid(set.getMetadata().getUid())
                        .withController(true)
                        .endOwnerReference()
                        .endMetadata()
                        .withSpec(set.getSpec().getTemplate().getSpec())
                        .editSpec()
                        .withNodeName("host-of-" + name)
                        .addNewVolume()
                        .withName("data")
                        .withNewPersistentVolumeClaim()
                        .withClaimName("data-" + set.getMetadata().getName() + "-0")
                        .endPersistentVolumeClaim()
                        .endVolume()
                        .endSpec()
                        .build();
        Optional<Pod> made = make(client, set, pod);
        if (made.isEmpty()) {
            return;
        }
        Pod created = made.get();
        startedAt.put(name, Instant.now());
        begin();
        Labels.findAnnotation(set, Labels.PUBLIC_KEY).ifPresent(key -> nodes.identify(name, PublicKey.fromHex(key)));
        nodes.start(name, revision(created));
        tell(created, name);
    }

    /** Creates the Pod. If that is forbidden, records an event on its StatefulSet or Job. */
    static Optional<Pod> make(KubernetesClient client, HasMetadata owner, Pod pod) {
        String namespace = owner.getMetadata().getNamespace();
        try {
            return Optional.of(client.resource(pod).create());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            client.resource(
                            new EventBuilder()
                                    .withNewMetadata()
                                    .withGenerateName(owner.getMetadata().getName())
                                    .withNamespace(namespace)
                                    .endMetadata()
                                    .withNewInvolvedObject()
                                    .withKind(owner.getKind())
                                    .withName(owner.getMetadata().getName())
                                    .withNamespace(namespace)
                                    .withUid(owner.getMetadata().getUid())
                                    .endInvolvedObject()
                                    .withType("Warning")
                                    .withReason("FailedCreate")
                                    .withMessage(e.getStatus().getMessage())
                                    .build())
                    .create();
            return Optional.empty();
        }
    }

    /** Starts the scripted chain from the genesis ConfigMap. A network that joins an existing chain has none. */
    private void begin() {
        ConfigMap genesis = client.configMaps().inNamespace(namespace).withName("testnet-genesis").get();
        if (genesis != null) {
            nodes.begin(Genesis.parse(genesis.getData().getOrDefault(ConfigMaps.GENESIS_FILE, "")));
        }
    }

    private void tell(Pod pod, String name) {
        Masternode masternode = nodes.masternode(name);
        PodStatus next = status(masternode);
        if (!isSame(pod.getStatus(), next)) {
            client.resource(new PodBuilder(pod).withStatus(next).build()).updateStatus();
        }
    }

    private PodStatus status(Masternode masternode) {
        return new PodStatusBuilder()
                .withPhase("Running")
                .withPodIP(nodes.address(masternode.name()).getAddress().getHostAddress())
                .addNewCondition()
                .withType("Ready")
                .withStatus(masternode.ready() ? "True" : "False")
                .endCondition()
                .withContainerStatuses(container(masternode))
                .build();
    }

    private ContainerStatus container(Masternode masternode) {
        ContainerStatusBuilder status =
                new ContainerStatusBuilder()
                        .withName("node")
                        .withImage("image")
                        .withImageID("id")
                        // As the API server stores it.
                        .withNewLastState()
                        .endLastState()
                        .withReady(masternode.ready())
                        .withRestartCount(
                                Math.min(MOST_RESTARTS, masternode.instance().map(one -> one.restarts()).orElse(0)));
        nodes.lastWords()
                .filter(_ -> status.getRestartCount() > 0)
                .ifPresent(line ->
                        status.editLastState()
                                .withNewTerminated()
                                .withExitCode(2)
                                .withReason("Error")
                                .withMessage(line)
                                .endTerminated()
                                .endLastState());
        return switch (masternode.container()) {
            case ContainerState.Running() ->
                    status.withState(
                                    new ContainerStateBuilder()
                                            .withNewRunning(
                                                    started(masternode.name())
                                                            .truncatedTo(ChronoUnit.SECONDS)
                                                            .toString())
                                            .build())
                            .build();
            case ContainerState.Waiting(String reason) -> waiting(status, reason);
            case ContainerState.Stopped(String reason, _) -> waiting(status, reason);
            case ContainerState.Refused(String words) -> waiting(status, words);
        };
    }

    private static ContainerStatus waiting(ContainerStatusBuilder status, String reason) {
        return status.withState(new ContainerStateBuilder().withNewWaiting().withReason(reason).endWaiting().build())
                .build();
    }

    private Instant started(String name) {
        return startedAt.computeIfAbsent(name, _ -> Instant.now());
    }

    private static boolean isSame(@Nullable PodStatus known, PodStatus next) {
        return known != null
                && known.getContainerStatuses().equals(next.getContainerStatuses())
                && known.getConditions().equals(next.getConditions());
    }

    static boolean isReady(Pod pod) {
        return pod.getStatus().getConditions().stream().anyMatch(condition -> condition.getStatus().equals("True"));
    }

    private static String revision(Pod pod) {
        return Labels.find(pod, Labels.REVISION).orElse("");
    }

    private static boolean isRolling(StatefulSet set) {
        return "RollingUpdate".equals(set.getSpec().getUpdateStrategy().getType());
    }

    private static boolean isOfTemplate(Pod pod, StatefulSet set) {
        ObjectMeta template = set.getSpec().getTemplate().getMetadata();
        return template.getLabels().equals(pod.getMetadata().getLabels())
                && template.getAnnotations().equals(pod.getMetadata().getAnnotations());
    }

    @Override
    public void close() {
        steps.interrupt();
        try {
            steps.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
