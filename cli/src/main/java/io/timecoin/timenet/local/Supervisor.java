package io.timecoin.timenet.local;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.cli.machine.NetworkFolder;
import io.timecoin.cli.machine.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.Rollout;
import io.timecoin.operator.rollout.network.Observed;
import io.timecoin.operator.rollout.pass.Action;
import io.timecoin.operator.rollout.pass.RolloutEvent;
import io.timecoin.operator.rollout.status.Finding;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the reconcile loop of one local network.
 *
 * <ol>
 *   <li>Poll every masternode.
 *   <li>Let the rollout logic decide, from the spec, the observations and the stored status.
 *   <li>Store the new status; only then act.
 *   <li>Move every process one step towards its assignment.
 * </ol>
 *
 * <p>All state between reconciles is on disk, so a supervisor can be killed and replaced at any time.
 */
public final class Supervisor {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    /** The longest poll interval for a small network, so that a stopped or crashed node is noticed. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    private static final String NOT_OBSERVED = "NotObserved";

    private final NetworkFolder network;
    private final LocalPlatform platform;
    private final Clock clock;
    private List<String> troubles = List.of();

    public Supervisor(NetworkFolder network, LocalPlatform platform, Clock clock) {
        this.network = network;
        this.platform = platform;
        this.clock = clock;
    }

    /** Reconciles until the thread is interrupted or the process exits. */
    public void run() {
        LOG.info("supervisor of network {} runs", network.name());
        try {
            while (!Thread.currentThread().isInterrupted()) {
                long desiredAt = network.desiredAt();
                followFor(safePass(), desiredAt);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A failed reconcile, for example on a full disk, is retried; the nodes keep running. */
    private Duration safePass() {
        try {
            return pass();
        } catch (RuntimeException e) {
            LOG.error("reconciling the network failed and will be retried: {}", e.toString(), e);
            return MAX_PAUSE;
        }
    }

    /** If observing fails, replaces the stale health in the status with {@code NotObserved} conditions. */
    private Decision decide(TimeNetworkStatus previous) {
        try {
            TimeNetwork desired =
                    network.desired()
                            .orElseThrow(() ->
                                    new IllegalStateException("the network was removed while its supervisor was running"));
            platform.keepRevision(desired);
            Observed observed = platform.observe(desired);
            platform.keepEndorsed(desired, observed);
            NodeFiles.writeRecoveries(network, desired.getSpec().acceptedRecoveries());
            return Rollout.decide(
                    JoinedGenesis.resolve(network, desired), observed, previous, clock.instant());
        } catch (RuntimeException e) {
            // Without this file, the network was never observed or has been deleted.
            if (Files.exists(network.lastLook())) {
                network.setStatus(unobserved(previous, e));
            }
            throw e;
        }
    }

    private TimeNetworkStatus unobserved(TimeNetworkStatus previous, RuntimeException cause) {
        String message = "the supervisor cannot observe the network: " + cause.getMessage();
        List<Condition> conditions =
                Stream.of(
                                new Finding("Ready", "Unknown", NOT_OBSERVED, message),
                                new Finding("Degraded", true, NOT_OBSERVED, message))
                        .map(finding ->
                                finding.condition(
                                        previous, previous.observedGeneration(), clock.instant()))
                        .toList();
        return previous.toBuilder()
                .phase(Phase.DEGRADED)
                .masternodes(null)
                .connections(null)
                .members(List.of())
                .conditions(conditions)
                .build();
    }

    /** Runs one reconcile, and returns the delay until the next. */
    Duration pass() {
        TimeNetworkStatus previous = network.status();
        Instant began = clock.instant();
        Decision decision = decide(previous);
        if (!decision.status().equals(previous)) {
            network.setStatus(decision.status());
        }
        StateFiles.writeText(network.lastLook(), began.toString());
        decision.events().forEach(this::tell);
        platform.keepAsleep(decision.status());
        decision.actions().forEach(this::act);
        step();
        Duration recheck = decision.recheckAfter();
        return recheck.compareTo(MAX_PAUSE) < 0 ? recheck : MAX_PAUSE;
    }

    private void act(Action action) {
        LOG.info("{}", action);
        platform.act(action);
    }

    private void tell(RolloutEvent event) {
        String text = event.reason().text() + ": " + event.message();
        if (event.reason().isWarning()) {
            LOG.warn("{}", text);
        } else {
            LOG.info("{}", text);
        }
        network.appendEvent(clock.instant().truncatedTo(ChronoUnit.MILLIS) + " " + text);
    }

    /** Converges the processes until the next reconcile is due or the desired state changes. */
    private void followFor(Duration pause, long desiredAt) throws InterruptedException {
        PollIntervals intervals = new PollIntervals(network.nodes().size());
        long nanos = intervals.reconcile(pause).toNanos();
        long end = System.nanoTime() + nanos;
        for (long left = nanos;
                left > 0 && network.desiredAt() == desiredAt;
                left = end - System.nanoTime()) {
            Thread.sleep(Duration.ofNanos(Math.min(left, intervals.processCheck().toNanos())));
            step();
        }
    }

    /** Converges the processes, and logs each failure only when it first occurs. */
    private void step() {
        List<String> found = platform.converge();
        found.stream().filter(trouble -> !troubles.contains(trouble)).forEach(LOG::error);
        troubles = found;
    }
}
