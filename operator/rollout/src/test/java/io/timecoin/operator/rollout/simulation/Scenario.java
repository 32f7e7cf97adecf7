package io.timecoin.operator.rollout.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.ReconcileInput;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Drives a fake network and its operator in one-second steps, which grow during a long wait without events. */
public final class Scenario {
    private static final Instant START = Instant.parse("2026-11-01T00:00:00Z");
    private static final Duration TICK = Duration.ofSeconds(1);

    /**
     * After this many seconds without an event, a run is waiting for a deadline, and each reconcile repeats the last.
     */
    private static final long QUIET_SECONDS = 30;

    /** A step then takes this fraction of the wait so far, which bounds how late the end of the wait is seen. */
    private static final long STEPS_PER_WAIT = 10;

    /** Leaves several reconciles in each minute, the shortest period that tests configure for a long wait. */
    private static final long MAX_STEP_SECONDS = 15;

    private static final int AWAITED_BLOCKS = 5;

    public final FakeNetwork network;
    public final FakeOperator operator;
    final FakeRevisions revisions;
    private TimeNetworkSpec spec;
    private String revision;
    private boolean reportsEquivalence;
    private long maxStepSeconds = MAX_STEP_SECONDS;
    private Map<String, String> annotations = Map.of();

    private Scenario(TimeNetworkSpec spec) {
        this.spec = spec;
        revision = Revision.of(spec).id();
        network = new FakeNetwork(START, spec.chain().blockInterval().duration());
        network.belongTo(spec.chain().network());
        prepare(spec, pool -> pool.tier() != Tier.NONE);
        network.names().forEach(network::admit);
        prepare(spec, pool -> pool.tier() == Tier.NONE);

        operator = new FakeOperator(network);
        revisions = new FakeRevisions(network);
        revisions.store(spec, true);
        network.define(Revision.of(spec), Behaviour.GOOD);
    }

    private void prepare(TimeNetworkSpec wanted, Predicate<MasternodePool> isAdmitted) {
        for (MasternodePool pool : wanted.masternodes().stream().filter(isAdmitted).toList()) {
            for (int i = 0; i < pool.replicas(); i++) {
                network.prepare(pool.name() + "-" + i, pool.name(), pool.tier(), Optional.empty());
            }
        }
    }

    /** A network that has not started yet. */
    public static Scenario fresh(TimeNetworkSpec spec) {
        return new Scenario(spec);
    }

    /** A network that runs its spec. */
    public static Scenario running(TimeNetworkSpec spec) {
        return new Scenario(spec).start();
    }

    /** A network that runs its spec, where masternodes can join and leave. */
    public static Scenario admitting(TimeNetworkSpec spec) {
        Scenario scenario = new Scenario(spec);
        scenario.network.admitMasternodes();
        return scenario.start();
    }

    /**
     * Starts the network and lets it run for 20 seconds, in the middle of which a reconcile would find nothing to do.
     */
    private Scenario start() {
        runUntil(withBlocks(Duration.ofMinutes(10)), status -> status.phase() == Phase.RUNNING);
        tick();
        network.advance(Duration.ofSeconds(17));
        return run(Duration.ofSeconds(2));
    }

    /** Has the platform compare templates, so that only the pools that change restart. */
    Scenario comparingTemplates() {
        reportsEquivalence = true;
        revisions.report();
        return this;
    }

    /**
     * Keeps the steps short during a wait, for a test that asserts something at each step, or that a wait does not end
     * early.
     */
    Scenario everySecond() {
        maxStepSeconds = 1;
        return this;
    }

    /** Applies an edit of the spec whose revision is good. */
    Scenario edit(Consumer<ObjectNode> change) {
        return apply(Networks.edit(spec, change), Behaviour.GOOD);
    }

    /** Replaces all annotations. */
    Scenario annotate(Map<String, String> all) {
        annotations = Map.copyOf(all);
        return this;
    }

    /** Sets a pool's replicas. */
    public Scenario scale(int pool, int replicas) {
        return apply(
                Networks.edit(spec, tree -> tree.withObject("/masternodes/" + pool).put("replicas", replicas)),
                Behaviour.GOOD);
    }

    /** Confirms the intended number of masternodes, as a user would. */
    public Scenario confirm(int masternodes) {
        return annotate(ReconcileInput.CONFIRMED_SIZE, Integer.toString(masternodes));
    }

    /** Replaces the network's annotations with this one. */
    Scenario annotate(String key, String value) {
        annotations = Map.of(key, value);
        return this;
    }

    /** Applies a new spec whose revision has this behaviour. */
    public Scenario apply(TimeNetworkSpec next, Behaviour behaviour) {
        spec = next;
        revision = Revision.of(next).id();
        prepare(next, pool -> network.admitsMasternodes() || pool.tier() == Tier.NONE);
        StableRevision stable = status().stable();
        boolean isStable = stable != null && stable.revision().equals(revision);
        revisions.store(next, isStable);
        if (!isStable) {
            network.define(Revision.of(next), behaviour);
        }
        return this;
    }

    public Scenario upgrade(String image, Behaviour behaviour) {
        return apply(Networks.withImage(spec, image), behaviour);
    }

    public TimeNetworkSpec spec() {
        return spec;
    }

    /** The ID of the spec's revision. */
    String revision() {
        return revision;
    }

    /** Whether the owner or a lost volume keeps the operator from restarting anything. */
    boolean isSuspended() {
        return spec.rollout().paused() || operator.lastCopies.isPresent();
    }

    public TimeNetworkStatus status() {
        return operator.status();
    }

    public RolloutStatus rollout() {
        return Optional.ofNullable(status().rollout()).orElseThrow();
    }

    public List<String> eventMessages(EventReason reason) {
        return operator.messages(reason);
    }

    /** Reconciles once, then advances one second. */
    public void tick() {
        reconcile();
        network.advance(TICK);
    }

    /** Reconciles once. */
    Decision reconcile() {
        if (reportsEquivalence) {
            revisions.report();
        }
        return operator.step(resource());
    }

    /** The TimeNetwork with the current spec and annotations. */
    public TimeNetwork resource() {
        TimeNetwork resource = Networks.resource(spec);
        resource.getMetadata().setAnnotations(annotations);
        return resource;
    }

    public Scenario run(Duration time) {
        Instant end = network.now().plus(time);
        long quiet = 0;
        while (network.now().isBefore(end)) {
            quiet = step(quiet, end);
        }
        return this;
    }

    /**
     * Reconciles once, then advances. The last second before {@code end} always has its reconcile.
     *
     * @param quiet the seconds since the last event
     * @return the same after this step
     */
    private long step(long quiet, Instant end) {
        long waited = reconcile().events().isEmpty() ? quiet : 0;
        long wanted = waited < QUIET_SECONDS ? 1 : Math.min(waited / STEPS_PER_WAIT, maxStepSeconds);
        long left = Duration.between(network.now(), end).toSeconds();
        long seconds = Math.max(1, Math.min(wanted, left - 1));
        network.advance(Duration.ofSeconds(seconds));
        return waited + seconds;
    }

    /** Runs until the status satisfies the condition, and returns the elapsed time. */
    public Duration runUntil(Duration atMost, Predicate<TimeNetworkStatus> condition) {
        Instant start = network.now();
        Instant end = start.plus(atMost);
        long quiet = 0;
        while (!condition.test(status())) {
            if (network.now().isAfter(end)) {
                throw new AssertionError("not within " + atMost + ": " + status());
            }
            quiet = step(quiet, end);
        }
        return Duration.between(start, network.now());
    }

    /** Adds the time for the few blocks that a rollout may wait for. */
    private Duration withBlocks(Duration time) {
        return time.plus(spec.chain().blockInterval().duration().multipliedBy(AWAITED_BLOCKS));
    }

    /** Runs until masternodes of this wave are being replaced. */
    public Duration runUntilWave(int wave) {
        return runUntil(
                withBlocks(Duration.ofMinutes(5)),
                status ->
                        status.rollout() != null
                                && status.rollout().revision().equals(revision)
                                && status.rollout().wave() == wave
                                && status.rollout().deadlineAt() != null);
    }

    /** Runs until the rollout of the current spec reaches this step. */
    public Duration runUntil(RolloutStep step) {
        return runUntil(
                withBlocks(Duration.ofMinutes(30)),
                status ->
                        status.rollout() != null
                                && status.rollout().revision().equals(revision)
                                && status.rollout().step() == step);
    }
}
