package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.spec.RolloutSpec;
import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.gates.GateReport;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.network.RevisionFields;
import io.timecoin.operator.rollout.plan.WaveLimits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Holds the state of one reconcile: its input, the rollout state, and the actions and events collected so far. It is
 * not thread-safe.
 */
public final class ReconcileContext {
    private final ReconcileInput input;
    private final List<RolloutRecord> history;
    private final List<Masternode> dropped;
    private final List<Action> actions = new ArrayList<>();
    private final List<RolloutEvent> events = new ArrayList<>();
    private Optional<RolloutStatus> rollout;
    private Optional<Revision> stable;
    private RevisionFields stableFields;
    private Optional<String> failedRevision;
    private List<List<String>> plan = List.of();
    private Optional<GateReport> gates = Optional.empty();
    private Optional<String> windowOpening = Optional.empty();
    private HibernatedNodes hibernatedNodes = HibernatedNodes.NONE;
    private WaitReason waitReason = WaitReason.IN_PROGRESS;

    public ReconcileContext(ReconcileInput input) {
        TimeNetworkStatus status = input.previous();
        this.input = input;
        this.dropped = Removals.dropped(input);
        this.history = new ArrayList<>(status.history());
        this.rollout = Optional.ofNullable(status.rollout());
        this.stable =
                Optional.ofNullable(status.stable())
                        .map(known -> Revision.of(known.revision(), known.image()));
        this.failedRevision = Optional.ofNullable(status.failedRevision());
        this.stableFields =
                Optional.ofNullable(status.stable())
                        .map(RevisionFields::of)
                        .filter(RevisionFields::isKnown)
                        .or(() -> stable.map(known -> fieldsOf(known, input)))
                        .orElse(RevisionFields.UNKNOWN);
    }

    private static RevisionFields fieldsOf(Revision revision, ReconcileInput input) {
        return revision.id().equals(input.desired().id())
                ? RevisionFields.of(input.spec())
                : RevisionFields.UNKNOWN;
    }

    public ReconcileInput input() {
        return input;
    }

    public Network network() {
        return input.network();
    }

    public Instant now() {
        return input.now();
    }

    /** The rollout in progress, or the last. */
    public Optional<RolloutStatus> rollout() {
        return rollout;
    }

    /** Returns the rollout in progress, if any. */
    public Optional<RolloutStatus> active() {
        return rollout.filter(last -> isActive(last.step()));
    }

    /** Returns the rollout in progress, which must exist. */
    public RolloutStatus current() {
        return active().orElseThrow(() -> new IllegalStateException("no rollout is in progress"));
    }

    /** Returns the rollout in progress, or the last one if the desired revision has failed. */
    public Optional<RolloutStatus> unresolvedRollout() {
        boolean failed = failedRevision.filter(input.desired().id()::equals).isPresent();
        return rollout.filter(last -> failed || isActive(last.step()));
    }

    /** Whether the desired revision is not yet stable and assigned everywhere, and is not known to fail. */
    public boolean isRolloutDue() {
        String desired = input.desired().id();
        boolean failedBefore = failedRevision.filter(desired::equals).isPresent();
        boolean isStable = stable.filter(now -> now.id().equals(desired)).isPresent();
        List<String> unrevertable = unrevertable(desired);
        boolean everywhere =
                network().masternodes().stream()
                        .allMatch(one ->
                                one.isAssigned(desired)
                                        || isDropped(one)
                                        || unrevertable.contains(one.name()));
        return !failedBefore && !(isStable && everywhere);
    }

    /** Returns the last revision that passed every gate on the whole network. */
    public Optional<Revision> stable() {
        return stable;
    }

    /** Returns the fields of the stable revision. Those of an older release's are known once the spec names it. */
    public RevisionFields stableFields() {
        return stableFields;
    }

    /** Whether the stable revision has a template for this pool; assumed while its fields are unknown. */
    public boolean stableHasPool(String pool) {
        RevisionFields fields = stableFields();
        return !fields.isKnown() || fields.hasPool(pool);
    }

    /** Names the masternodes that cannot move to a revision, because it is the stable one and their pool is newer. */
    public List<String> unrevertable(String target) {
        if (stable.filter(known -> known.id().equals(target)).isEmpty()) {
            return List.of();
        }
        return network()
                .masternodes(one -> !one.hasTemplateOf(target) && !stableHasPool(one.pool()))
                .stream()
                .map(Masternode::name)
                .toList();
    }

    /**
     * Whether the spec goes back: to the stable revision, or to an image that ran before it. The earlier image must be
     * the only change, or come with the settings that it ran with, so that no untested change travels with it.
     */
    public boolean isRevert() {
        return stable.filter(
                        known -> known.id().equals(input.desired().id()) || isEarlierThan(known))
                .isPresent();
    }

    private boolean isEarlierThan(Revision current) {
        Revision desired = input.desired();
        List<RolloutRecord> completed =
                history.reversed().stream()
                        .filter(ended -> ended.outcome() == RolloutOutcome.COMPLETE)
                        .toList();
        List<String> images = completed.stream().map(RolloutRecord::image).toList();
        int first = images.indexOf(desired.image());
        return first >= 0
                && first < images.indexOf(current.image())
                && (completed.stream().anyMatch(ended -> ended.revision().equals(desired.id()))
                        || Revision.of(input.spec(), current.image()).id().equals(current.id()));
    }

    /** Returns the masternodes that the spec has dropped and that will leave; see {@link Removals#dropped}. */
    public List<Masternode> dropped() {
        return dropped;
    }

    public boolean isDropped(Masternode masternode) {
        return dropped.stream().anyMatch(one -> one.name().equals(masternode.name()));
    }

    /** Whether {@code rollout.paused} applies. It does not to the rollback after an abort. */
    public boolean isPaused() {
        return input.spec().rollout().paused() && !isAborting();
    }

    /** Whether the rollback after an abort is in progress. */
    public boolean isAborting() {
        return active().filter(known -> known.abortedAt() != null).isPresent();
    }

    /** Returns the revision that failed and is not retried. */
    public Optional<String> failedRevision() {
        return failedRevision;
    }

    /** Rollouts that ended, the latest first. */
    public List<RolloutRecord> history() {
        return List.copyOf(history);
    }

    /** Returns the pending waves while the rollout is suspended. */
    public List<List<String>> plan() {
        return plan;
    }

    /** Why the rollout waits, for a condition. */
    public WaitReason waitReason() {
        return waitReason;
    }

    public void waitReason(WaitReason reason) {
        waitReason = reason;
    }

    /** Returns the formatted opening time of the maintenance window, if a due rollout waits for it. */
    public Optional<String> windowOpening() {
        return windowOpening;
    }

    public void windowOpening(Optional<String> next) {
        windowOpening = next;
    }

    /** Returns the individually hibernated masternodes after this reconcile. */
    public HibernatedNodes hibernatedNodes() {
        return hibernatedNodes;
    }

    public void hibernatedNodes(HibernatedNodes next) {
        hibernatedNodes = next;
    }

    public List<Action> actions() {
        return actions;
    }

    public List<RolloutEvent> events() {
        return events;
    }

    /** Returns the gate results of this reconcile, if the gates were evaluated. */
    public Optional<GateReport> gates() {
        return gates;
    }

    /** Returns the target revision: that of the rollout, or the stable one during a rollback. */
    public Revision target() {
        Revision revision = Revision.of(current().revision(), current().image());
        return isRollback() ? stable.orElse(revision) : revision;
    }

    /** Returns the limits on the wave size. */
    public WaveLimits limits() {
        RolloutSpec spec = input.spec().rollout();
        RolloutStrategy strategy =
                Optional.ofNullable(current().strategy()).orElse(spec.strategy());
        return isRollback() ? WaveLimits.ofRollback(strategy) : WaveLimits.of(spec, strategy);
    }

    public boolean isRollback() {
        return switch (current().step()) {
            case ROLLING_BACK, FINAL_GATE_OF_ROLLBACK -> true;
            case UPGRADING, FINAL_GATE, PAUSED, COMPLETE, ROLLED_BACK, FAILED -> false;
        };
    }

    private static boolean isActive(RolloutStep step) {
        return switch (step) {
            case UPGRADING, FINAL_GATE, ROLLING_BACK, FINAL_GATE_OF_ROLLBACK -> true;
            case PAUSED, COMPLETE, ROLLED_BACK, FAILED -> false;
        };
    }

    public void set(RolloutStatus next) {
        rollout = Optional.of(next);
    }

    public void change(UnaryOperator<RolloutStatus.Builder> change) {
        rollout = rollout.map(last -> change.apply(last.toBuilder()).build());
    }

    /** Records what the rollout waits for, and ends the state transitions of this reconcile. */
    public Transition waitFor(String what) {
        return waitFor(what, WaitReason.IN_PROGRESS);
    }

    public Transition waitFor(String what, WaitReason reason) {
        return waitFor(Obstacle.of(what), reason);
    }

    public Transition waitFor(Obstacle what) {
        return waitFor(what, WaitReason.IN_PROGRESS);
    }

    public Transition waitFor(Obstacle what, WaitReason reason) {
        waitReason = reason;
        change(next -> next.waitingFor(what.message()).awaitedMasternodes(what.masternodes()));
        return new Transition.Wait();
    }

    public void stable(Revision next) {
        stable = Optional.of(next);
        stableFields = fieldsOf(next, input);
        failedRevision = Optional.empty();
    }

    public void fail(String revision) {
        failedRevision = Optional.of(revision);
    }

    public void clearFailedRevision() {
        failedRevision = Optional.empty();
    }

    public void record(RolloutRecord ended) {
        history.addFirst(ended);
        int limit = input.spec().rollout().historyLimit();
        while (history.size() > limit) {
            history.removeLast();
        }
    }

    /** Replaces each record of a past rollout by its amended form. */
    public void amendHistory(UnaryOperator<RolloutRecord> amendment) {
        history.replaceAll(amendment);
    }

    public void plan(List<List<String>> waves) {
        plan = waves;
    }

    public void recordGates(GateReport report) {
        gates = Optional.of(report);
    }

    public void addAction(Action action) {
        actions.add(action);
    }

    public void emit(EventReason reason, String message) {
        events.add(new RolloutEvent(reason, message));
    }
}
