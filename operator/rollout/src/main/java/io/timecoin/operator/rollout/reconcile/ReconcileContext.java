package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.spec.RolloutSpec;
import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.gates.GateReport;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.network.Revision;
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
    private final List<Action> actions = new ArrayList<>();
    private final List<RolloutEvent> events = new ArrayList<>();
    private Optional<RolloutStatus> rollout;
    private Optional<Revision> stable;
    private Optional<String> failedRevision;
    private List<List<String>> plan = List.of();
    private Optional<GateReport> gates = Optional.empty();
    private Optional<String> windowOpening = Optional.empty();
    private HibernatedNodes hibernatedNodes = HibernatedNodes.NONE;
    private WaitReason waitReason = WaitReason.IN_PROGRESS;

    public ReconcileContext(ReconcileInput input) {
        TimeNetworkStatus status = input.previous();
        this.input = input;
        this.history = new ArrayList<>(status.history());
        this.rollout = Optional.ofNullable(status.rollout());
        this.stable =
                Optional.ofNullable(status.stable())
                        .map(known -> Revision.of(known.revision(), known.image()));
        this.failedRevision = Optional.ofNullable(status.failedRevision());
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
        boolean everywhere =
                network().masternodes().stream().allMatch(one -> one.isAssigned(desired));
        return !failedBefore && !(isStable && everywhere);
    }

    /** Returns the last revision that passed every gate on the whole network. */
    public Optional<Revision> stable() {
        return stable;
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
        waitReason = reason;
        change(next -> next.waitingFor(what));
        return new Transition.Wait();
    }

    public void stable(Revision next) {
        stable = Optional.of(next);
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
