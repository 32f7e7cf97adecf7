package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.RecoverySpec;
import io.timecoin.crds.v1alpha1.status.MemberStatus;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.operator.platform.Masternodes;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.timenet.command.watch.NetworkWait;
import io.timecoin.timenet.command.watch.WaitCondition;
import io.timecoin.timenet.command.watch.WaitLimit;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.RunningNodes;
import io.timecoin.timenet.recovery.RecoveryRun;
import io.timecoin.timenet.recovery.RecoveryTarget;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A recovery target whose masternodes belong to a TimeNetwork. The spec records the recovery. */
record ManagedRecovery(CliContext context, NetworkClient network, WaitLimit limit) implements RecoveryTarget {

    /** The platform polls at least every 15 s. A recovery must not depend on it for longer than a few polls. */
    private static final Duration OBSERVED_WITHIN = Duration.ofMinutes(1);

    @Override
    public RunningNodes nodes() {
        return network.nodes();
    }

    @Override
    public List<String> stoppedAmong(Map<NodeId, String> voters) {
        HealthSummary health = new HealthSummary(network.status());
        return network.stoppedNodes().stream().filter(name -> isAmong(name, health, voters)).toList();
    }

    @Override
    public void upgrade(String image, Map<NodeId, String> lost) throws IOException, InterruptedException {
        HealthSummary health = new HealthSummary(network.status());
        UnaryOperator<TimeNetwork> edit = known -> new ManifestLoader().withImage(without(known, health, lost), image);
        // Refuses an invalid change before an image is built for it.
        TimeNetwork _ = edit.apply(network.desired());
        network.require(ImageReference.parse(image));
        Set<String> earlierEvents = Set.copyOf(network.events());
        change(edit);
        if (network.status().failedRevision() != null || !image.equals(network.status().image())) {
            new NetworkWait(context, network, WaitCondition.image(image), earlierEvents)
                    .awaitStep(limit, RecoveryRun.NOT_BEGUN);
        }
    }

    /** Waits until the platform has observed the change, which completes an upgrade of the halted chain. */
    @Override
    public void accept(RecoveryId id, Map<NodeId, String> lost) throws IOException {
        HealthSummary health = new HealthSummary(network.status());
        change(known -> new ManifestLoader().withAccepted(without(known, health, lost), id.toString()));
        long generation = Objects.requireNonNullElse(network.desired().getMetadata().getGeneration(), 0L);
        if (!Poller.until(
                OBSERVED_WITHIN,
                () -> Objects.requireNonNullElse(network.status().observedGeneration(), 0L) >= generation)) {
            context.terminal().printErr("nothing has acted on spec.recovery yet: " + network.whyUnobserved());
        }
    }

    private void change(UnaryOperator<TimeNetwork> edit) throws IOException {
        TimeNetwork stored = network.change(edit);
        if (!Objects.equals(stored.getSpec().recovery(), edit.apply(stored).getSpec().recovery())) {
            throw CommandException.failed(
                    "the cluster's CRD has no spec.recovery: upgrade the operator and its CRD, then repeat the command");
        }
    }

    private static TimeNetwork without(TimeNetwork desired, HealthSummary health, Map<NodeId, String> lost) {
        return new ManifestLoader()
                .withLost(
                        desired,
                        Masternodes.of(desired.getSpec()).stream()
                                .map(Masternodes.Desired::name)
                                .filter(name -> isAmong(name, health, lost))
                                .toList());
    }

    /** Other owners may use the same names, so a name is matched only if the node's key and ID are gone. */
    private static boolean isAmong(String name, HealthSummary health, Map<NodeId, String> lost) {
        return health.member(name)
                .map(MemberStatus::nodeId)
                .map(id -> lost.containsKey(NodeId.fromHex(id)))
                .orElseGet(() -> lost.containsValue(name));
    }

    @Override
    public List<String> nextSteps(RecoveryId id) {
        RecoverySpec recovery = network.desired().getSpec().recovery();
        List<String> steps =
                new ArrayList<>(
                        List.of(
                                "spec.recovery records it: copy that field into your manifest. Nodes of other owners need the ID to follow the chain."));
        if (recovery != null && !recovery.lost().isEmpty()) {
            steps.add(
                    "The pools no longer count %s. On an open chain, raise replicas to add masternodes with new keys."
                            .formatted(String.join(", ", recovery.lost())));
        }
        return steps;
    }
}
