package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.spec.RolloutSpec;
import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.gates.GateReport;
import io.timecoin.operator.rollout.network.Masternode;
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

    private final List<Masternode> dropped;
    private final List<Action> actions = new ArrayList<>();
    private final List<RolloutEvent> events = new ArrayList<>();
    private Optional<RolloutStatus> rollout;
    private RevisionHistory history;

    // What this reconcile has found, for the status.
    private List<List<String>> plan = List.of();
    private Optional<GateReport> gates = Optional.empty();
    private Optional<String> windowOpening = Optional.empty();
    private HibernatedNodes hibernatedNodes = HibernatedNodes.NONE;
    private WaitReason waitReason = WaitReason.IN_PROGRESS;

    public ReconcileContext(ReconcileInput input) {
        this.input = input;
        this.dropped = DroppedMasternodes.dropped(input);
        this.rollout = Optional.ofNullable(input.previous().rollout());
        this.history = RevisionHistory.of(input);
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
        return rollout.filter(ReconcileContext::isActive);
    }

    /** Returns the rollout in progress, which must exist. */
    public RolloutStatus current() {
        return active().orElseThrow(() -> new IllegalStateException("no rollout is in progress"));
    }

    /** Returns the rollout in progress, or the last one if the desired revision has failed. */
    public Optional<RolloutStatus> unresolvedRollout() {
        boolean failed = history.hasFailed(input.desired().id());
        return rollout.filter(last -> failed || isActive(last));
    }

    /** Whether the desired revision is not yet stable and assigned everywhere, and is not known to fail. */
    public boolean isRolloutDue() {
        String desired = input.desired().id();

        List<String> unrevertable = unrevertable(desired);
        boolean everywhere =
                network().masternodes().stream()
                        .allMatch(one ->
                                one.isAssigned(desired)
                                        || isDropped(one)
                                        || unrevertable.contains(one.name()));
        return !history.hasFailed(desired) && !(history.isStable(desired) && everywhere);
    }

    /** Returns the last revision that passed every gate on the whole network. */
    public Optional<Revision> stable() {
        return history.stable();
    }

    /** Names the masternodes that cannot move to a revision, because it is the stable one and their pool is newer. */
    public List<String> unrevertable(String target) {
        if (!history.isStable(target)) {
            return List.of();
        }
        return network()
                .masternodes(
                        one -> !one.hasTemplateOf(target) && !history.stableHasPool(one.pool()))
                .stream()
                .map(Masternode::name)
                .toList();
    }

    /** Whether the spec goes back to what has run before; see {@link RevisionHistory#isRevert}. */
    public boolean isRevert() {
        return history.isRevert(input);
    }

    /** Returns the masternodes that the spec has dropped and that will leave; see {@link DroppedMasternodes#dropped}. */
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

    public RevisionHistory history() {
        return history;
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
        return isRollback() ? stable().orElse(revision) : revision;
    }

    /** Returns the limits on the wave size. */
    public WaveLimits limits() {
        RolloutSpec spec = input.spec().rollout();
        RolloutStrategy strategy =
                Optional.ofNullable(current().strategy()).orElse(spec.strategy());
        return isRollback() ? WaveLimits.ofRollback(strategy) : WaveLimits.of(spec, strategy);
    }

    /** Returns the phase of the rollout in progress, which must exist. */
    public RolloutPhase phase() {
        return RolloutPhase.of(current());
    }

    public boolean isRollback() {
        return phase() instanceof RolloutPhase.RollingBack;
    }

    private static boolean isActive(RolloutStatus rollout) {
        return !(RolloutPhase.of(rollout) instanceof RolloutPhase.Ended);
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

    public void changeHistory(UnaryOperator<RevisionHistory> change) {
        history = change.apply(history);
    }

    /** Adds a rollout that has ended to the history. */
    public void record(RolloutRecord ended) {
        history = history.withRecord(ended, input.spec().rollout().historyLimit());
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
