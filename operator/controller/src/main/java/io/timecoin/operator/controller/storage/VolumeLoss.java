package io.timecoin.operator.controller.storage;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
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
import java.util.Map;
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
     * If the network's own chain has lost every copy, nothing is marked: its masternodes would be ready on a chain that restarted
     * from the genesis.
     */
    public void markVolumes() {
        boolean canResync = hasLastingCopy() || !onDeletedVolumes().isEmpty();
        for (StatefulSet set : sets()) {
            boolean isNew = mark(set).isEmpty();
            if (claim(set).isEmpty()) {
                relabelClaim(set);
            } else if (isReady(set) && (isNew || (canResync && isReplaced(set)))) {
                claim(set)
                        .ifPresent(claim -> {
                            String id = idOf(claim);
                            applier.annotateUnconditionally(claim, Labels.VOLUME, id);
                            applier.annotateUnconditionally(set, Labels.VOLUME, id);
                        });
            }
        }
    }

    /** The informer misses a claim that has lost its labels, as by {@code kubectl replace}. */
    private void relabelClaim(StatefulSet set) {
        Map<String, String> labels =
                set.getSpec().getVolumeClaimTemplates().getFirst().getMetadata().getLabels();
        applier.read(PersistentVolumeClaim.class, cluster.names().claim(masternode(set)))
                .filter(claim -> Labels.find(claim, Labels.NETWORK).isEmpty())
                .ifPresent(claim -> applier.patchMetadata(claim, Map.of("labels", labels)));
    }

    /** Gives a recreated StatefulSet the mark of its claim, so that a volume that went with it is still reported. */
    public void markRecreated(StatefulSet set) {
        applier.annotateUnconditionally(
                set, Labels.VOLUME, claim(set).map(VolumeLoss::idOf).orElse(NO_VOLUME));
    }

    /** The condition, while a volume is lost. */
    public Optional<ConditionResult> find() {
        List<String> lost = sets().stream().flatMap(set -> loss(set).stream()).toList();
        return Optional.of(lost)
                .filter(any -> !any.isEmpty())
                .map(all ->
                        lastCopies().orElseGet(() -> MessageText.abbreviate(all) + "; " + advice()))
                .map(message ->
                        ConditionResult.no(
                                ConditionType.VOLUMES_MATCH, ConditionReason.VOLUME_LOST, message));
    }

    /** Says what to do while the chain exists only on deleted volumes. No Pod may be stopped meanwhile. */
    public Optional<String> lastCopies() {
        List<String> pods = onDeletedVolumes();
        return pods.isEmpty() || hasLastingCopy()
                ? Optional.empty()
                : Optional.of(
                        "the chain is only on deleted claims, whose data lasts until their Pods stop: %s. To save it, delete one Pod and wait until it has synced to a new volume, then replace the others one at a time; see docs/troubleshoot.md. Until then, rollouts, hibernation and evictions stop no Pod"
                                .formatted(MessageText.abbreviate(pods)));
    }

    private String advice() {
        if (!hasLastingCopy()) {
            return "no masternode has the chain: restore a backup with spec.restore, or accept the loss by removing the annotation %s from the StatefulSets"
                    .formatted(Labels.VOLUME);
        }
        return onDeletedVolumes().isEmpty()
                ? "a masternode with an empty volume syncs the chain from its peers"
                : "delete those Pods one at a time, and let each sync the chain from its peers";
    }

    /** Whether other owners have the chain, or a volume that has held it and is not being deleted. */
    private boolean hasLastingCopy() {
        return network.getSpec().chain().join() != null
                || sets().stream().anyMatch(set -> mark(set).isPresent() && loss(set).isEmpty());
    }

    /** Names the Pods that still run on a deleted claim. */
    private List<String> onDeletedVolumes() {
        return sets().stream()
                .filter(this::runsOnDeletedVolume)
                .map(set -> cluster.names().pod(masternode(set)))
                .toList();
    }

    private boolean runsOnDeletedVolume(StatefulSet set) {
        return claim(set).filter(PersistentVolumeClaim::isMarkedForDeletion).isPresent()
                && cluster.pod(masternode(set))
                        .map(Pod::getStatus)
                        .filter(status -> "Running".equals(status.getPhase()))
                        .isPresent();
    }

    private List<StatefulSet> sets() {
        return cluster.all(StatefulSet.class).stream().filter(set -> !isBeingRemoved(set)).toList();
    }

    private Optional<String> loss(StatefulSet set) {
        String name = "claim " + cluster.names().claim(masternode(set));
        if (runsOnDeletedVolume(set)) {
            return Optional.of(name + " is deleted, and its data lasts until its Pod stops");
        }
        if (mark(set).isEmpty()) {
            return Optional.empty();
        }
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
        return Optional.ofNullable(network.getStatus())
                .map(TimeNetworkStatus::scaling)
                .filter(scaling ->
                        scaling.step() == ScalingStep.REMOVING
                                && scaling.masternode().equals(masternode(set)))
                .isPresent();
    }

    private boolean isReplaced(StatefulSet set) {
        return claim(set).filter(claim -> !mark(set).equals(Optional.of(idOf(claim)))).isPresent();
    }

    /** The informer may show the mark of the StatefulSet before that of the claim, which is its UID. */
    private static String idOf(PersistentVolumeClaim claim) {
        return mark(claim).orElse(claim.getMetadata().getUid());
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
