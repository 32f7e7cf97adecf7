package io.timecoin.operator.controller.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.simulation.Behaviour;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/** Does to a network what owners do, and keeps the manifest that they would have. */
final class RandomOwner {
    static final String YAML =
            TestCluster.YAML
                    .replace("blockInterval: 1s", "blockInterval: 1s, admission: Free")
                    .replace("tier: Free}", "tier: Free}\n  - {name: rpc, tier: None, replicas: 1}");

    enum Action {
        UPGRADE,
        BAD_IMAGE,
        PAUSE,
        HOLD,
        PROMOTE,
        ABORT,
        EDIT_A_POOL,
        SCALE_VOTERS,
        SCALE_RPC_NODES,
        HIBERNATE,
        RECLAIM,
        REPAIR,
        BACK_UP,
        DELETE_AN_OBJECT,
        REPLACE_AN_OBJECT,
        KILL_THE_OPERATOR,
        RECREATE
    }

    private final TestCluster cluster;
    private final Random random;
    private final ObjectNode manifest;
    private final ObjectNode spec;
    private final ObjectNode rollout;
    private int releases;
    private int edits;
    private boolean hasAborted;
    private boolean hasMeddled;
    private Behaviour image = Behaviour.GOOD;
    private boolean retains;

    RandomOwner(TestCluster cluster, Random random) throws IOException {
        this.cluster = cluster;
        this.random = random;
        manifest = (ObjectNode) new YAMLMapper().readTree(YAML);
        spec = manifest.withObject("/spec");
        rollout = spec.withObject("/rollout");
    }

    /** Does one of these things, or undoes it, and waits until the operator has seen that. */
    Action act(List<Action> choices) {
        Action action = any(choices);
        switch (action) {
            case UPGRADE -> release(Behaviour.GOOD);
            case BAD_IMAGE -> release(Behaviour.CRASHES);
            case PAUSE -> rollout.put("paused", !rollout.path("paused").asBoolean());
            case HOLD -> {
                rollout.put("canary", 1).put("promotion", "Manual");
                release(Behaviour.GOOD);
            }
            case ABORT -> Optional.ofNullable(cluster.status().rollout()).ifPresent(this::abort);
            case EDIT_A_POOL -> spec.withObject("/masternodes/1/labels").put("edit", "e" + ++edits);
            case PROMOTE ->
                    Optional.ofNullable(cluster.status().rollout())
                            .ifPresent(current -> annotate(Promotions.ANNOTATION, Promotions.valueFor(current)));
            case SCALE_VOTERS -> spec.withObject("/masternodes/2").put("replicas", random.nextInt(1, 3));
            case SCALE_RPC_NODES -> spec.withObject("/masternodes/3").put("replicas", random.nextInt(1, 4));
            case HIBERNATE -> spec.put("hibernated", !isHibernated());
            case RECLAIM -> retain(!retains);
            case REPAIR -> repair(!spec.has("hibernate"));
            case BACK_UP -> spec.putObject("backup").put("schedule", "@daily").put("claimName", "backups");
            case DELETE_AN_OBJECT -> meddle(new Mishaps(cluster)::delete);
            case REPLACE_AN_OBJECT -> meddle(new Mishaps(cluster)::replace);
            case KILL_THE_OPERATOR -> {
                cluster.stopOperator();
                cluster.startOperator();
            }
            case RECREATE -> recreate();
        }
        apply();
        return action;
    }

    /** Takes back whatever keeps the network from running its spec. */
    void letItRun() {
        spec.put("hibernated", false);
        rollout.put("paused", false).put("promotion", "Automatic");
        repair(false);
        if (image != Behaviour.GOOD || hasAborted || hasMeddled) {
            release(Behaviour.GOOD);
        }
        apply();
    }

    boolean retains() {
        return retains;
    }

    boolean isHibernated() {
        return spec.path("hibernated").asBoolean();
    }

    private void release(Behaviour behaviour) {
        image = behaviour;
        spec.put("image", "time-node:1.0." + ++releases);
    }

    private void abort(RolloutStatus current) {
        hasAborted = true;
        annotate(AbortAnnotation.ANNOTATION, AbortAnnotation.valueFor(current));
    }

    private void annotate(String key, String value) {
        manifest.withObject("/metadata/annotations").put(key, value);
    }

    private void retain(boolean now) {
        retains = now;
        spec.path("masternodes")
                .forEach(pool ->
                        pool.withObject("/storage")
                                .put("reclaim", now ? "Retain" : "Delete")
                                .put("maxSize", now ? "500Gi" : "10Gi"));
    }

    private void repair(boolean now) {
        if (now) {
            spec.putArray("hibernate").add("gold-1");
            annotate("time-coin.io/repair", "gold-1 verify");
        } else {
            spec.remove("hibernate");
            manifest.withObject("/metadata/annotations").remove("time-coin.io/repair");
        }
    }

    /** Does nothing during a first start, which would create even a deleted key or volume anew. */
    private void meddle(Consumer<Mishaps.Target> mishap) {
        Mishaps.Target target = any(List.of(Mishaps.Target.values()));
        if (cluster.status().stable() != null) {
            hasMeddled = true;
            mishap.accept(target);
        }
    }

    /** Whether an object was deleted or replaced, which may have stopped a voter. */
    boolean hasMeddled() {
        return hasMeddled;
    }

    /** Scripted nodes cannot begin another chain, so the data is retained. It returns with an image that starts. */
    private void recreate() {
        retain(true);
        repair(false);
        apply();
        cluster.deleteNetwork();
        cluster.awaitTrue("deleted", () -> cluster.all(StatefulSet.class).isEmpty());
        release(Behaviour.GOOD);
    }

    private void apply() {
        cluster.apply(manifest.toString(), image);
        Long generation = cluster.find(TimeNetwork.class, "testnet").orElseThrow().getMetadata().getGeneration();
        cluster.await("observed", status -> generation.equals(status.observedGeneration()));
        if (!spec.has("hibernate")) {
            endRepair();
        }
    }

    /** No controller runs Jobs here, and the masternode stays down until its Job ends. */
    private void endRepair() {
        cluster.find(Job.class, "testnet-repair").ifPresent(cluster::succeed);
        cluster.awaitTrue("without a repair", () -> cluster.find(Job.class, "testnet-repair").isEmpty());
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
