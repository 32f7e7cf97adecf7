package io.timecoin.operator.rollout.simulation;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.Preflight;
import io.timecoin.operator.rollout.network.PreflightResult;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The network of a {@link Story} with its operator, its clock and its log. Time passes in steps that grow while nothing
 * happens.
 */
final class World {
    /** An operator that looks less often than this, or than four times within the deadline, counts as absent. */
    private static final long MAX_STEP_SECONDS = 25;

    /** For this long after something has happened, steps are short and the operator's processes may fail. */
    private static final Duration BUSY = Duration.ofSeconds(14);

    private record Later(Instant at, Runnable what) {}

    final Scenario scenario;
    final FakeNetwork network;
    final RolloutProperties properties;
    final Ledger ledger;
    final Leaders leaders;
    private final Dice dice;
    private final Instant start;
    private final List<Later> agenda = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private Instant busyAt;

    World(Dice dice, TimeNetworkSpec spec) {
        this.dice = dice;
        scenario = Scenario.fresh(spec).comparingTemplates();
        network = scenario.network;
        network.admitMasternodes();
        network.seats.byMotion = dice.oneIn(2);
        scenario.runUntil(RolloutStep.COMPLETE);
        properties = new RolloutProperties(scenario);
        ledger = properties.ledger;
        leaders = new Leaders(dice.split(), scenario, properties, this::record);
        scenario.operator.runPreflights(this::check);
        start = network.now();
        busyAt = start;
        note("%s of %s with %s".formatted(network.interval(), network.names(), scenario.spec().rollout()));
    }

    private Optional<PreflightResult> check(String name) {
        properties.restartRules.ranPreflight();
        boolean isOfStable = Preflight.running(scenario.status()).orElseThrow().revision() != null;
        boolean isMistyped =
                !isOfStable
                        && scenario.spec().masternodes().stream()
                                .filter(pool -> pool.name().equals(name))
                                .anyMatch(pool -> pool.labels().containsKey(Fault.MISTYPED));
        return Optional.of(isMistyped ? new PreflightResult.Failed("unknown setting") : new PreflightResult.Passed());
    }

    /** Has something happen after a delay, whatever goes on meanwhile. */
    void after(Duration delay, Runnable what) {
        agenda.add(new Later(network.now().plus(delay), what));
        agenda.sort(Comparator.comparing(Later::at));
    }

    /** Lets time pass. */
    void pass(Duration time) {
        passUntil(time, () -> false);
    }

    /** Lets time pass until the condition holds, and returns whether it does. */
    boolean passUntil(Duration atMost, BooleanSupplier condition) {
        Instant end = network.now().plus(atMost);
        while (network.now().isBefore(end)) {
            step(end);
            if (condition.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    /** Waits for the operator, and has it reconcile once without a failure. */
    void reconcile() {
        while (leaders.areAway()) {
            step(Instant.MAX);
        }
        leaders.reconcile(false);
    }

    private void step(Instant end) {
        Instant now = network.now();
        if (leaders.reconcile(now.isBefore(busyAt.plus(BUSY)))) {
            busyAt = now;
        }
        Duration quiet = Duration.between(busyAt, now);
        long millis =
                quiet.compareTo(BUSY) < 0
                        ? 100L * (5 + dice.below(26))
                        : Math.min(Math.min(quiet.toSeconds() / 3, deadline().toSeconds() / 4), MAX_STEP_SECONDS)
                                * 1_000;
        Instant next = now.plusMillis(millis);
        Instant due = agenda.isEmpty() || end.isBefore(agenda.getFirst().at()) ? end : agenda.getFirst().at();
        network.advance(Duration.between(now, next.isBefore(due) ? next : due));
        properties.watch();
        while (!agenda.isEmpty() && !agenda.getFirst().at().isAfter(network.now())) {
            agenda.removeFirst().what().run();
        }
    }

    /** Logs what is done to the network from outside. */
    void note(String what) {
        leaders.forgetReads();
        busyAt = network.now();
        write("* " + what);
    }

    private void record(Decision decision) {
        decision.events().forEach(event -> write("    " + event.reason() + ": " + event.message()));
        decision.actions().stream()
                .map(action -> "    " + action)
                .filter(line -> !log.getLast().endsWith(line))
                .forEach(this::write);
    }

    private void write(String line) {
        log.add("%8.1f %s".formatted(Duration.between(start, network.now()).toMillis() / 1_000.0, line));
    }

    /** All that has happened, and the state in which it has left the network. */
    String transcript() {
        write(message(ConditionType.ROLLOUT_COMPLETE) + "; " + message(ConditionType.SCALED));
        write(
                network.nodes().stream()
                        .map(node -> node.name + "=" + node.assigned + (ledger.isLive(node) ? "" : " (down)"))
                        .toList()
                        .toString());
        return String.join("\n", log);
    }

    /**
     * Whether a fault that no voter could show has become stable, as in a pool without any. Nothing is promised after
     * that.
     */
    boolean hasStableFault() {
        return !ledger.faultsOf(Revision.of(ledger.stable()).id()).isEmpty();
    }

    /** Whether nothing is scheduled to happen, and the operator is there. */
    boolean isIdle() {
        return agenda.isEmpty() && !leaders.areAway();
    }

    boolean isTrue(ConditionType type) {
        return type.isTrueIn(scenario.status());
    }

    String message(ConditionType type) {
        return type.findIn(scenario.status()).map(Condition::getMessage).orElse("");
    }

    Duration deadline() {
        return scenario.spec().rollout().progressDeadline().duration();
    }
}
