package io.timecoin.operator.rollout.simulation;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.simulation.FakeRevisions.Template;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What has really happened to a network, for the rules that judge its rollouts. It never reads the status. A revision
 * becomes stable here only after {@link OutcomeRules} has checked the claim that it is complete.
 */
final class Ledger {
    private final Scenario scenario;
    private final FakeNetwork network;
    private TimeNetworkSpec stable;
    private String stableId;
    private TimeNetworkSpec fallback;
    private boolean isNewImage;
    private Instant completedAt = Instant.EPOCH;
    private long slotsAtCompletion;
    private final Set<String> completedImages = new HashSet<>();

    /** The masternodes that were restarted since the network was last at rest. */
    private final Set<String> touched = new HashSet<>();

    /** The revision that the owner has aborted, as long as the spec names it. */
    private Optional<String> aborted = Optional.empty();

    Ledger(Scenario scenario) {
        this.scenario = scenario;
        network = scenario.network;
        fallback = scenario.spec();
        stable = scenario.spec();
        stableId = Revision.of(stable).id();
        completedImages.add(stable.image());
    }

    /** Whether a new image completed in waves less than ten minutes ago, or no block has come on schedule since. */
    boolean isOnProbation() {
        return isNewImage
                && (network.now().isBefore(completedAt.plusSeconds(595))
                        || network.scheduledBlocks() == slotsAtCompletion);
    }

    /** Notes that the change which completed last has failed after all. */
    void reopened() {
        if (isNewImage) {
            completedImages.remove(stable.image());
        }
        stable = fallback;
        stableId = Revision.of(stable).id();
        isNewImage = false;
    }

    void completed() {
        if (!scenario.revision().equals(stableId)) {
            fallback = stable;
            isNewImage = !hasCompleted(scenario.spec().image()) && !scenario.operator.halts.hasSeenHalt();
            completedAt = network.now();
            slotsAtCompletion = network.scheduledBlocks();
        }
        stable = scenario.spec();
        stableId = Revision.of(stable).id();
        completedImages.add(stable.image());
        touched.clear();
    }

    void endProbation() {
        isNewImage = false;
    }

    void rolledBack() {
        touched.clear();
    }

    void restarted(String name) {
        touched.add(name);
    }

    void abort() {
        aborted = Optional.of(scenario.revision());
    }

    /** Notes that the operator has decided on the current spec. */
    void decided() {
        aborted = aborted.filter(scenario.revision()::equals);
    }

    boolean isAborted() {
        return aborted.isPresent();
    }

    TimeNetworkSpec stable() {
        return stable;
    }

    boolean hasCompleted(String image) {
        return completedImages.contains(image);
    }

    boolean isTouched(FakeNode node) {
        return touched.contains(node.name);
    }

    Optional<Template> stableTemplate(String pool) {
        return scenario.revisions.of(stableId, pool);
    }

    /** Whether the template has the stable image and settings, whatever its {@code restartAt}. */
    boolean isStable(Template template, String pool) {
        return stableTemplate(pool).filter(template::runsLike).isPresent();
    }

    /** Whether the masternode is assigned an image or settings that have not completed. */
    boolean runsChange(FakeNode node) {
        return scenario.revisions.assignedTo(node).filter(own -> !isStable(own, node.pool)).isPresent();
    }

    boolean isLive(FakeNode node) {
        return node.isSynced(network.now());
    }

    List<FakeNode> voters() {
        return network.nodes().stream().filter(node -> network.isMember(node.name)).toList();
    }

    /** Whether the spec has this masternode. */
    boolean isWanted(String name) {
        TimeNetworkSpec spec = scenario.spec();
        return spec.masternodes().stream()
                .anyMatch(pool -> spec.ordinals(pool).anyMatch(ordinal -> name.equals(pool.name() + "-" + ordinal)));
    }

    /** The faults of a revision, over all of its pools. */
    List<Fault> faultsOf(String revision) {
        return scenario.revisions.poolsOf(revision).values().stream()
                .flatMap(template -> Fault.of(template).stream())
                .toList();
    }
}
