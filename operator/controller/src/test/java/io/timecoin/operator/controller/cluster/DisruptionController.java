package io.timecoin.operator.controller.cluster;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Simulates the disruption controller: counts each budget's healthy Pods, which the eviction API relies on. */
final class DisruptionController {
    private final KubernetesClient client;
    private final Watches watches;
    private final String namespace;

    DisruptionController(KubernetesClient client, Watches watches, String namespace) {
        this.client = client;
        this.watches = watches;
        this.namespace = namespace;
    }

    /** Counts from the informer caches first, and again from the API server before writing. */
    void step() {
        for (PodDisruptionBudget watched : watches.all(PodDisruptionBudget.class, namespace)) {
            if (recounted(watched, watches.all(Pod.class, namespace)).isPresent()) {
                Optional.ofNullable(client.resource(watched).get())
                        .flatMap(budget -> recounted(budget, client.pods().inNamespace(namespace).list().getItems()))
                        .ifPresent(budget -> client.resource(budget).updateStatus());
            }
        }
    }

    /** The budget with its status computed from these Pods, or empty if the status is unchanged. */
    private static Optional<PodDisruptionBudget> recounted(PodDisruptionBudget budget, List<Pod> all) {
        List<Pod> pods = all.stream().filter(pod -> selects(budget.getSpec().getSelector(), pod)).toList();
        int healthy = (int) pods.stream().filter(DisruptionController::isHealthy).count();
        int wanted = budget.getSpec().getMinAvailable().getIntVal();
        int allowed = Math.max(0, healthy - wanted);
        PodDisruptionBudgetStatus known = budget.getStatus();
        boolean same =
                known != null
                        && budget.getMetadata().getGeneration().equals(known.getObservedGeneration())
                        && known.getCurrentHealthy() == healthy
                        && known.getDisruptionsAllowed() == allowed
                        && (known.getDisruptedPods() == null || known.getDisruptedPods().isEmpty());
        return same
                ? Optional.empty()
                : Optional.of(
                        new PodDisruptionBudgetBuilder(budget)
                                .withNewStatus()
                                .withObservedGeneration(budget.getMetadata().getGeneration())
                                .withExpectedPods(pods.size())
                                .withDesiredHealthy(wanted)
                                .withCurrentHealthy(healthy)
                                .withDisruptionsAllowed(allowed)
                                .endStatus()
                                .build());
    }

    private static boolean selects(LabelSelector selector, Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels.entrySet().containsAll(selector.getMatchLabels().entrySet())
                && selector.getMatchExpressions().stream()
                        .allMatch(rule ->
                                rule.getValues().contains(labels.get(rule.getKey()))
                                        == rule.getOperator().equals("In"));
    }

    private static boolean isHealthy(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(one -> one.getType().equals("Ready") && one.getStatus().equals("True"));
    }
}
