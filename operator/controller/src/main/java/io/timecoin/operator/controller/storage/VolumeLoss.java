package io.timecoin.operator.controller.storage;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.ScalingStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.observe.ClusterView;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionResult;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.List;
import java.util.Optional;

/**
 * Reports volumes that are gone or were replaced. The StatefulSet controller silently creates an empty claim in place of a
 * deleted one, so each StatefulSet and its claim are marked with a shared id.
 */
public record VolumeLoss(TimeNetwork network, ClusterView cluster, Applier applier) {
    /** The mark of a recreated StatefulSet whose claim is gone too. No claim has it. */
    private static final String NO_VOLUME = "lost";

    /**
     * Marks a new or replaced volume once its masternode is ready: until then the claim may be left over from a deleted network.
     * If the network's own chain has lost every
     * volume, nothing is marked: its masternodes would be ready on a chain that restarted from the genesis.
     */
    public void markVolumes() {
        boolean canResync = !hasLostChain();
        for (StatefulSet set : cluster.all(StatefulSet.class)) {
            boolean isNew = mark(set).isEmpty();
            if (isReady(set) && (isNew || (canResync && isReplaced(set)))) {
                claim(set)
                        .ifPresent(claim -> {
                            String id = mark(claim).orElse(claim.getMetadata().getUid());
                            applier.annotateUnconditionally(claim, Labels.VOLUME, id);
                            applier.annotateUnconditionally(set, Labels.VOLUME, id);
                        });
            }
        }
    }

    /** Gives a recreated StatefulSet the mark of its claim, so that a volume that went with it is still reported. */
    public void markRecreated(StatefulSet set) {
        claim(set)
                .map(VolumeLoss::mark)
                .orElse(Optional.of(NO_VOLUME))
                .ifPresent(id -> applier.annotateUnconditionally(set, Labels.VOLUME, id));
    }

    /** The condition, while a volume is lost. */
    public Optional<ConditionResult> find() {
        List<String> lost =
                cluster.all(StatefulSet.class).stream().flatMap(set -> loss(set).stream()).toList();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        String advice =
                hasLostChain()
                        ? "no masternode has the chain: restore a backup with spec.restore, or accept the loss by removing the annotation %s from the StatefulSets"
                                .formatted(Labels.VOLUME)
                        : "a masternode with an empty volume syncs the chain from its peers";
        return Optional.of(
                ConditionResult.no(
                        ConditionType.VOLUMES_MATCH,
                        ConditionReason.VOLUME_LOST,
                        MessageText.abbreviate(lost) + "; " + advice));
    }

    private boolean hasLostChain() {
        return network.getSpec().chain().join() == null
                && cluster.all(StatefulSet.class).stream().allMatch(set -> loss(set).isPresent());
    }

    private Optional<String> loss(StatefulSet set) {
        if (mark(set).isEmpty() || isBeingRemoved(set)) {
            return Optional.empty();
        }
        String name = "claim " + cluster.names().claim(masternode(set));
        Optional<PersistentVolumeClaim> claim = claim(set);
        if (claim.isEmpty() || claim.get().isMarkedForDeletion()) {
            return Optional.of(name + " was deleted");
        }
        if (claim.get().getStatus() != null && "Lost".equals(claim.get().getStatus().getPhase())) {
            return Optional.of(name + " has lost its PersistentVolume");
        }
        return isReplaced(set) ? Optional.of(name + " was replaced") : Optional.empty();
    }

    /** A scale-down deletes the claim just before the StatefulSet. */
    private boolean isBeingRemoved(StatefulSet set) {
        return set.isMarkedForDeletion()
                || Optional.ofNullable(network.getStatus())
                        .map(TimeNetworkStatus::scaling)
                        .filter(scaling ->
                                scaling.step() == ScalingStep.REMOVING
                                        && scaling.masternode().equals(masternode(set)))
                        .isPresent();
    }

    /** The informer may show the mark of the StatefulSet before that of the claim, which is its UID. */
    private boolean isReplaced(StatefulSet set) {
        return claim(set)
                .map(claim -> mark(claim).orElse(claim.getMetadata().getUid()))
                .filter(id -> !mark(set).equals(Optional.of(id)))
                .isPresent();
    }

    private boolean isReady(StatefulSet set) {
        return cluster.pod(masternode(set)).filter(Readiness::isPodReady).isPresent();
    }

    private Optional<PersistentVolumeClaim> claim(StatefulSet set) {
        return cluster.claim(masternode(set));
    }

    private static Optional<String> mark(HasMetadata object) {
        return Labels.findAnnotation(object, Labels.VOLUME);
    }

    private static String masternode(StatefulSet set) {
        return Labels.find(set, Labels.MASTERNODE).orElse("");
    }
}
