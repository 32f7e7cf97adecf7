package io.timecoin.simulator.actor;

import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.ContainerState;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.Optional;

/** Manages a simulated node as a platform does: assigns a revision, replaces its process and polls its status. */
final class VirtualPod {

    /** The pool of all masternodes: the genesis names them node-0, node-1 and so on. */
    static final String POOL = "node";

    /** Milliseconds from the end of a process to the start of the next: from a local process to a slow Pod. */
    private static final int FASTEST_RESTART = 1_000;

    private static final int SLOWEST_RESTART = 8_000;

    private record Template(String revision, VirtualImage image) {}

    private record Started(Instance instance, VirtualImage image) {}

    private final VirtualNetwork network;
    private final VirtualNode node;
    private final String name;
    private Optional<Template> assigned = Optional.empty();
    private Optional<Started> started = Optional.empty();
    private Optional<VirtualImage> finalized = Optional.empty();
    private boolean isRestarting;

    VirtualPod(VirtualNetwork network, VirtualNode node, int ordinal) {
        this.name = POOL + "-" + ordinal;
        this.network = network;
        this.node = node;
    }

    String name() {
        return name;
    }

    VirtualNode node() {
        return node;
    }

    /** Stops the process permanently. */
    void remove() {
        assigned = Optional.empty();
        node.crash();
    }

    /** Replaces the process; unless {@code atOnce}, the old one first waits until the quorum can tolerate losing it. */
    void assign(String revision, VirtualImage image, boolean atOnce) {
        boolean isNew = assigned.filter(old -> old.revision().equals(revision)).isEmpty();
        assigned = Optional.of(new Template(revision, image));
        if (atOnce || !node.isUp()) {
            kill();
        } else if (isNew) {
            node.requestShutdown(_ -> restart());
        }
    }

    /** Kills the process unless it runs the assigned revision, and starts the next. */
    void kill() {
        boolean isCurrent = running().map(now -> now.instance().revision()).equals(assigned.map(Template::revision));
        if (!isCurrent) {
            node.crash();
            restart();
        }
    }

    /** {@code POST /finalize}; an image must not agree to rules that it claims not to know. */
    void finalizeUpgrade() {
        running()
                .map(Started::image)
                .filter(image -> image.newestRules() == RuleSet.NEWEST && !node.config().postponesActivation())
                .ifPresent(image -> {
                    finalized = Optional.of(image);
                    node.deliver(new NodeEvent.RolloutKnown(true));
                });
    }

    Masternode observe() {
        Optional<Started> now = running();
        Optional<NodeStatus> status = now.map(_ -> node.status());
        return new Masternode(
                name(),
                POOL,
                Tier.FREE,
                assigned.map(Template::revision),
                now.map(Started::instance),
                now.isPresent() ? new ContainerState.Running() : new ContainerState.Stopped("no process"),
                status.filter(answer -> answer.readiness().ready()).isPresent(),
                Optional.empty(),
                status.map(answer -> health(now.orElseThrow(), answer)).orElseGet(Health.NotRunning::new));
    }

    private Health health(Started now, NodeStatus status) {
        String json = now.image().statusJson(status);
        return Health.fromResponse(json, network.now(), now.instance().id());
    }

    private Optional<Started> running() {
        return started.filter(_ -> node.isUp());
    }

    private void restart() {
        if (!isRestarting) {
            isRestarting = true;
            int millis = network.random().nextInt(FASTEST_RESTART, SLOWEST_RESTART);
            network.after(Duration.ofMillis(millis), () -> start(assigned.orElseThrow()));
        }
    }

    private void start(Template template) {
        isRestarting = false;
        VirtualImage image = template.image();
        node.config().runVersion(image.version());
        node.replaceSoftware(image.fault());
        network.start(node);
        node.deliver(new NodeEvent.RolloutKnown(finalized.equals(Optional.of(image))));
        Instance instance = new Instance(name() + "#" + node.incarnation(), template.revision(), network.now(), 0);
        started = Optional.of(new Started(instance, image));
    }
}
