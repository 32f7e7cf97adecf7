package io.timecoin.operator.controller.jobs;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.PreflightStatus;
import io.timecoin.crds.v1alpha1.status.RepairStep;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.apply.IncidentException;
import io.timecoin.operator.controller.resources.RevisionContent;
import io.timecoin.operator.rollout.Preflight;
import io.timecoin.operator.rollout.network.PreflightResult;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs the Jobs of the preflight that a rollout waits for. Whatever keeps a check from running skips it, so a preflight
 * never raises an incident.
 *
 * @param revisions finds a stored revision by its ID
 */
public record PreflightChecks(
        TimeNetwork network,
        Applier applier,
        Function<String, Optional<RevisionContent>> revisions) {
    /** One preflight of a revision. */
    private record Attempt(String revision, Instant since, List<String> pools) {
        static Optional<Attempt> runningIn(TimeNetworkStatus status) {
            Optional<PreflightStatus> running = Preflight.running(status);
            return Optional.ofNullable(status.rollout())
                    .map(RolloutStatus::revision)
                    .flatMap(id ->
                            running.map(known ->
                                    new Attempt(
                                            Objects.requireNonNullElse(known.revision(), id),
                                            known.since(),
                                            known.pools())));
        }
    }

    /** Starts the checks that the stored status waits for, and returns the results of those that have ended or are delayed, by pool. */
    public Map<String, PreflightResult> run(TimeNetworkStatus stored) {
        return Attempt.runningIn(stored).map(this::run).orElse(Map.of());
    }

    private Map<String, PreflightResult> run(Attempt attempt) {
        Map<List<Job>, Optional<PreflightResult>> byJob = new HashMap<>();
        Map<String, PreflightResult> byPool = new HashMap<>();
        for (String pool : attempt.pools()) {
            jobs(attempt, pool)
                    .map(jobs -> byJob.computeIfAbsent(jobs, this::run))
                    .orElseGet(() ->
                            skipped(
                                    "revision %s has no Pod template for this pool"
                                            .formatted(attempt.revision())))
                    .ifPresent(result -> byPool.put(pool, result));
        }
        return byPool;
    }

    /** Runs the first of the Jobs whose Pod is not refused. */
    private Optional<PreflightResult> run(List<Job> choices) {
        Job wanted = choices.getFirst();
        try {
            Optional<Job> live = applier.read(wanted);
            if (live.isPresent()) {
                applier.requireOwned(live.get());
                return resultOf(live.get(), choices.subList(1, choices.size()));
            }
            applier.createOnce(wanted);
            return Optional.empty();
        } catch (IncidentException e) {
            return skipped(e.incident().message());
        } catch (KubernetesClientException e) {
            return skipped(
                    "Job %s cannot be run: %s"
                            .formatted(wanted.getMetadata().getName(), Applier.messageOf(e)));
        }
    }

    private Optional<PreflightResult> resultOf(Job job, List<Job> fallbacks) {
        List<Pod> pods = applier.podsOf(job);
        if (!pods.isEmpty()) {
            return PreflightOutcome.of(pods.getFirst());
        }
        String name = job.getMetadata().getName();
        return JobOutcome.step(job, pods) == RepairStep.RUNNING
                ? JobOutcome.refusal(applier, job)
                        .flatMap(refusal -> fallbacks.isEmpty() ? skipped(refusal) : run(fallbacks))
                : skipped("Job %s has ended, and its Pod is gone".formatted(name));
    }

    /** Deletes the Jobs of the preflight that {@code before} waited for, unless {@code next} still waits for it. */
    public void removeEnded(TimeNetworkStatus before, TimeNetworkStatus next) {
        Optional<Attempt> attempt = Attempt.runningIn(before);
        if (attempt.isPresent() && !attempt.equals(Attempt.runningIn(next))) {
            attempt.get().pools().stream()
                    .flatMap(pool -> jobs(attempt.get(), pool).stream())
                    .flatMap(List::stream)
                    .distinct()
                    .forEach(applier::deleteIfOwned);
        }
    }

    /** Returns a pool's check with small requests and, if that differs, with the pool's own. */
    private Optional<List<Job>> jobs(Attempt attempt, String pool) {
        String id = attempt.revision() + "@" + attempt.since();
        return revisions
                .apply(attempt.revision())
                .map(revision -> revision.pools().get(pool))
                .map(template ->
                        Stream.of(
                                        PreflightJob.of(network, template, id),
                                        PreflightJob.withPoolResources(network, template, id))
                                .distinct()
                                .toList());
    }

    private static Optional<PreflightResult> skipped(String reason) {
        return Optional.of(new PreflightResult.Skipped(reason));
    }
}
