package io.timecoin.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The stages of garbage collection at which the operator may first see a network that was replaced. */
class PredecessorTest {
    private static final String EARLIER = "2026-11-01T00:00:00Z";
    private static final String LATER = "2026-11-03T00:00:00Z";
    private static final TimeNetwork NETWORK =
            TimeNetworkCodec.parse(
                    """
                    apiVersion: time-coin.io/v1alpha1
                    kind: TimeNetwork
                    metadata: {name: testnet, uid: new, creationTimestamp: "2026-11-02T00:00:00Z"}
                    spec:
                      image: time-node:1.0.0
                      chain: {network: Testnet}
                      masternodes: [{name: gold, tier: Gold, replicas: 3}]
                    """);

    @Test
    void predecessorIsAwaitedUntilItsLastPodIsGone() {
        Pod running = pod(EARLIER);

        assertThat(remainder(List.of(setOf("old")), running)).contains(running);
        assertThat(remainder(List.of(setOf("old")))).contains(setOf("old"));
        assertThat(remainder(List.of(), running, terminating(running))).contains(running);
        assertThat(remainder(List.of(), terminating(running))).isPresent();
        assertThat(remainder(List.of())).isEmpty();
    }

    @Test
    void adoptedAndOwnPodsAreNoPredecessors() {
        Pod orphan = pod(EARLIER);
        orphan.getMetadata().setOwnerReferences(List.of());
        StatefulSet orphanedSet = setOf("old");
        orphanedSet.getMetadata().setOwnerReferences(List.of());

        assertThat(remainder(List.of(), orphan)).isEmpty();
        assertThat(remainder(List.of(orphanedSet), pod(EARLIER))).isEmpty();
        assertThat(remainder(List.of(setOf("new")), terminating(pod(EARLIER)))).isEmpty();
        assertThat(remainder(List.of(), terminating(pod(LATER)))).isEmpty();
    }

    private static Optional<HasMetadata> remainder(List<StatefulSet> sets, Pod... pods) {
        return new Predecessor(NETWORK, sets, List.of(pods)).remainder();
    }

    private static StatefulSet setOf(String network) {
        return new StatefulSetBuilder().withMetadata(ownedBy("TimeNetwork", network).build()).build();
    }

    private static Pod pod(String created) {
        return new PodBuilder()
                .withMetadata(ownedBy("StatefulSet", "set").withCreationTimestamp(created).build())
                .build();
    }

    private static Pod terminating(Pod pod) {
        return pod.edit().editMetadata().withDeletionTimestamp(LATER).endMetadata().build();
    }

    private static ObjectMetaBuilder ownedBy(String kind, String uid) {
        return new ObjectMetaBuilder().addNewOwnerReference().withKind(kind).withUid(uid).endOwnerReference();
    }
}
