package io.timecoin.operator.controller;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.RepairStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.apply.IncidentException;
import io.timecoin.operator.controller.console.ConsoleRequests;
import io.timecoin.operator.controller.identity.Identities;
import io.timecoin.operator.controller.identity.JoinedGenesisFetcher;
import io.timecoin.operator.controller.identity.KeySecrets;
import io.timecoin.operator.controller.identity.NetworkMembers;
import io.timecoin.operator.controller.jobs.BackupRestore;
import io.timecoin.operator.controller.jobs.Repair;
import io.timecoin.operator.controller.membership.Registrations;
import io.timecoin.operator.controller.observe.ClusterView;
import io.timecoin.operator.controller.resources.Services;
import io.timecoin.operator.controller.status.EventRecorder;
import io.timecoin.operator.controller.status.IncidentStatus;
import io.timecoin.operator.controller.status.ObservedStatus;
import io.timecoin.operator.controller.status.RolloutCheckpoint;
import io.timecoin.operator.controller.status.StatusWriter;
import io.timecoin.operator.controller.storage.Retention;
import io.timecoin.operator.controller.storage.StorageClasses;
import io.timecoin.operator.controller.storage.VolumeClaims;
import io.timecoin.operator.platform.JoinedChain;
import io.timecoin.operator.platform.kubernetes.NetworkReading;
import io.timecoin.operator.platform.kubernetes.StoredNetwork;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.Rollout;
import io.timecoin.operator.rollout.network.Observation;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionResult;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Runs one reconcile of one network. <ol>
 * <li>Apply the reclaim policy. A spec with an unreadable field stops here.
 * <li>Create the keys and genesis of a new network, or verify those of an existing one.
 * <li>Apply the supporting objects, store the desired revision, and restore a new network's backup, if any.
 * <li>Observe the masternodes, and let the rollout core decide.
 * <li>Store the status with the decision. Only if that write does not conflict, emit events and act.
 * <li>Revert drift.
 * </ol>
 *
 * <p>If a step fails, the masternodes are still observed, so status and metrics never show stale health.
 *
 * <p>No essential state is held in memory and no step waits, so the next reconcile resumes after a crash at any point.
 */
final class Reconciliation {
    /** Requeue delay after an incident, which needs manual action. */
    static final Duration INCIDENT_REQUEUE = Duration.ofSeconds(10);

    /**
     * An idle network's nodes are polled once per this many blocks; changes to Kubernetes objects trigger a reconcile
     * through watches.
     */
    private static final int IDLE_REQUEUE_BLOCKS = 5;

    private static final Duration MIN_IDLE_REQUEUE = Duration.ofSeconds(5);
    private static final Duration MAX_IDLE_REQUEUE = Duration.ofSeconds(15);

    /** Requeue delay during a restore; Jobs are not watched. */
    private static final Duration RESTORE_REQUEUE = Duration.ofSeconds(2);

    /** Shortest requeue delay, which lets the informer caches catch up with the last write. */
    private static final Duration IMMEDIATE_REQUEUE = Duration.ofMillis(50);

    private final TimeNetwork network;
    private final Optional<String> specProblem;
    private final OperatorContext operator;
    private final ClusterView cluster;
    private final KubernetesClient client;
    private final Applier applier;
    private final StatusWriter status;
    private final EventRecorder events;
    private final Identities identities;
    private final Revisions revisions;
    private final StorageClasses classes;
    private final RolloutCheckpoint checkpoint;
    private final Retention retention;
    private final StatusPublisher reports;
    private boolean hasObserved;

    Reconciliation(
            NetworkReading reading, Context<StoredNetwork> context, OperatorContext operator) {
        this.network = reading.network();
        this.specProblem = reading.problem();
        this.operator = operator;
        this.cluster = new ClusterView(network, context);
        this.client = context.getClient();
        this.applier = new Applier(client, network, operator.caches().settled());
        this.status = new StatusWriter(network, context);
        this.events = new EventRecorder(client, network);
        Caches caches = operator.caches();
        KeySecrets keys = new KeySecrets(network, cluster, applier, caches.keys());
        this.identities = new Identities(network, cluster, applier, keys, caches.geneses());
        this.revisions = new Revisions(network, cluster, applier, caches);
        this.classes = new StorageClasses(client);
        this.checkpoint = new RolloutCheckpoint(network, cluster, applier);
        this.retention = new Retention(reading, cluster, client);
        this.reports = new StatusPublisher(network, status, events, operator);
    }

    /** Runs the reconcile and returns the requeue delay. */
    Duration run() {
        try {
            return reconcile();
        } catch (IncidentException e) {
            reports.report(e.incident(), observedStatus());
            return INCIDENT_REQUEUE;
        } catch (RuntimeException e) {
            try {
                publishObservedStatus();
            } catch (RuntimeException alsoFailed) {
                e.addSuppressed(alsoFailed);
            }
            throw e;
        }
    }

    private Duration reconcile() throws IncidentException {
        boolean isViewStale = retention.releaseIdentity();
        retention.applyToVolumes();
        if (specProblem.isPresent()) {
            throw new IncidentException(ConditionReason.SPEC_UNREADABLE, specProblem.get());
        }
        if (isViewStale) {
            return IMMEDIATE_REQUEUE;
        }
        if (new ConsoleRequests(network, cluster, client)
                .processPending(operator.clock().instant())) {
            return IMMEDIATE_REQUEUE;
        }
        handleNamespaceDeletion();
        awaitPredecessor();
        Optional<TimeNetworkStatus> recovered = checkpoint.recover(status.stored());
        if (recovered.isPresent() && !status.store(recovered.get())) {
            return IMMEDIATE_REQUEUE;
        }
        Optional<BackupRestore> restoration = BackupRestore.of(network, cluster, applier);
        if (restoration.isPresent()) {
            restoration.get().requireGenesis();
        }
        NetworkMembers identity = identities.ensure();
        SupportingObjects supporting =
                new SupportingObjects(network, cluster, applier, operator.observer().hosts());
        supporting.apply(identity);
        supporting.applyMonitor(client);
        revisions.repair(status.stored());
        StatefulSetManager sets = statefulSets(identity);
        sets.storeDesiredRevision();
        Optional<String> restoring =
                restoration.isPresent()
                        ? restoration.get().reconcile(sets.planned(), operator.ownImage().get())
                        : Optional.empty();
        return restoring.isPresent()
                ? awaitRestore(restoring.get())
                : reconcileMasternodes(
                        identity, sets, auxiliary().reconcile(identity, revisions, classes));
    }

    private StatefulSetManager statefulSets(NetworkMembers identity) {
        return new StatefulSetManager(
                network,
                identity,
                cluster,
                applier,
                revisions,
                new VolumeClaims(network, cluster, classes));
    }

    private AuxiliaryResources auxiliary() {
        return new AuxiliaryResources(
                network, cluster, applier, operator, status.stored(), retention.refusal());
    }

    private Registrations registrations(NetworkMembers identity) {
        return new Registrations(
                network,
                identity,
                cluster,
                client,
                applier,
                operator.caches().attempts(),
                operator.caches().leases());
    }

    private Observation observe(NetworkMembers identity) {
        return operator.observer()
                .observe(
                        network,
                        identity.all(),
                        registrations(identity).enrolment(),
                        statefulSets(identity).equivalentRevisions(),
                        cluster);
    }

    private Duration awaitRestore(String work) {
        Long generation = network.getMetadata().getGeneration();
        Condition waits =
                ConditionResult.no(ConditionType.READY, ConditionReason.RESTORING, work)
                        .condition(status.stored(), generation, operator.clock().instant());
        TimeNetworkStatus next =
                TimeNetworkStatus.builder()
                        .observedGeneration(generation)
                        .phase(Phase.PENDING)
                        .conditions(List.of(waits))
                        .build();
        reports.publish(next);
        return RESTORE_REQUEUE;
    }

    private Duration reconcileMasternodes(
            NetworkMembers identity, StatefulSetManager sets, List<ConditionResult> findings)
            throws IncidentException {
        if (network.getSpec().chain().join() != null && identity.genesis().isEmpty()) {
            new JoinedGenesisFetcher(network, applier)
                    .fetchAndStore(identity.chain(), operator.observer().running(network, cluster));
        }
        Observation observed = observe(identity);
        Instant now = operator.clock().instant();
        TimeNetworkStatus previous = status.stored();
        TimeNetwork decided = resolvedNetwork(identity);
        Decision decision = Rollout.decide(decided, observed, previous, now);
        Optional<RepairStatus> repair =
                new Repair(network, cluster, applier).reconcile(previous, decision.status());
        TimeNetworkStatus next =
                withConditions(findings, decision.status(), now).toBuilder()
                        .repair(repair.orElse(null))
                        .build();
        boolean hadIncident = IncidentStatus.hasIncident(previous);
        TimeNetworkStatus shown =
                hadIncident ? reports.withKstatus(IncidentStatus.carryOver(previous, next)) : next;
        operator.metrics().export(network, shown);
        hasObserved = true;
        if (!store(decision, shown, now)) {
            return IMMEDIATE_REQUEUE;
        }
        operator.metrics().record(network, previous, decision, now);
        decision.events().forEach(event -> events.emit(event, now));
        findings.stream()
                .filter(AuxiliaryResources::needsManualAction)
                .filter(result -> result.isNewIn(previous))
                .forEach(
                        result -> events.emit(result.reason().text(), result.message(), true, now));
        checkpoint.save(next);
        ActionExecutor actions =
                new ActionExecutor(
                        network, cluster, applier, sets, registrations(identity), operator);
        for (Action action : decision.actions()) {
            actions.act(action);
        }
        if (decision.actions().stream().noneMatch(ActionExecutor::changesWorkloads)) {
            sets.repair(next);
            revisions.removeUnused(decision.status());
        }
        return hadIncident && !status.store(next)
                ? IMMEDIATE_REQUEUE
                : requeueDelay(decision, decided);
    }

    /**
     * Waits for the Pods of a deleted network of the same name. They exit once their peers' names stop resolving (see
     * NetworkDeletionDetector in the node); if this network's names resolved, they would wait for each other.
     */
    private void awaitPredecessor() throws IncidentException {
        List<Pod> pods = cluster.all(Pod.class);
        if (!pods.isEmpty() && pods.stream().allMatch(this::belongsToPredecessor)) {
            throw new IncidentException(
                    ConditionReason.PREDECESSOR_GOING,
                    "Pod %s belongs to the TimeNetwork %s that was deleted earlier: waiting for it to terminate"
                            .formatted(
                                    pods.getFirst().getMetadata().getName(),
                                    network.getMetadata().getName()));
        }
    }

    /**
     * Deletes the peer Service if the namespace is terminating. Kubernetes deletes all else only after the Pods, and
     * masternodes that still resolve their peers would wait for each other until their timeout.
     */
    private void handleNamespaceDeletion() throws IncidentException {
        List<Pod> pods = cluster.all(Pod.class);
        if (!pods.isEmpty()
                && pods.stream().allMatch(Pod::isMarkedForDeletion)
                && applier.isNamespaceTerminating()) {
            cluster.find(Services.peers(network)).ifPresent(applier::delete);
            throw new IncidentException(
                    ConditionReason.NAMESPACE_GOING,
                    "namespace %s is being deleted, and the network with it"
                            .formatted(network.getMetadata().getNamespace()));
        }
    }

    private boolean belongsToPredecessor(Pod pod) {
        Instant created = Instant.parse(pod.getMetadata().getCreationTimestamp());
        return pod.getMetadata().getDeletionTimestamp() != null
                && created.isBefore(Instant.parse(network.getMetadata().getCreationTimestamp()));
    }

    /** Returns the network with the settings from a joined chain's genesis, once a node has supplied it. */
    private TimeNetwork resolvedNetwork(NetworkMembers identity) {
        return JoinedChain.resolve(network, identity::genesis);
    }

    private TimeNetworkStatus withConditions(
            List<ConditionResult> findings, TimeNetworkStatus decided, Instant now) {
        List<Condition> conditions = new ArrayList<>(decided.conditions());
        Long generation = network.getMetadata().getGeneration();
        findings.stream()
                .map(result -> result.condition(status.stored(), generation, now))
                .forEach(conditions::add);
        return reports.withKstatus(decided.toBuilder().conditions(conditions).build());
    }

    private boolean store(Decision decision, TimeNetworkStatus next, Instant now) {
        boolean skip = decision.isQuiet() && !StatusWriter.needsUpdate(status.stored(), next, now);
        return skip || status.store(next);
    }

    private static Duration requeueDelay(Decision decision, TimeNetwork decided) {
        Duration next = decision.recheckAfter();
        if (decision.isQuiet() && StatusWriter.isSteady(decision.status())) {
            Duration rest = idleRequeueDelay(decided.getSpec().chain().blockInterval().duration());
            return next.compareTo(rest) < 0 ? rest : next;
        }
        return next.compareTo(IMMEDIATE_REQUEUE) < 0 ? IMMEDIATE_REQUEUE : next;
    }

    /** Returns the requeue delay of an idle, healthy network. */
    static Duration idleRequeueDelay(Duration blockInterval) {
        Duration blocks = blockInterval.multipliedBy(IDLE_REQUEUE_BLOCKS);
        return Collections.min(
                List.of(MAX_IDLE_REQUEUE, Collections.max(List.of(MIN_IDLE_REQUEUE, blocks))));
    }

    /** Publishes fresh observations after a retryable error. */
    private void publishObservedStatus() {
        if (!hasObserved) {
            TimeNetworkStatus previous = status.stored();
            reports.publish(
                    IncidentStatus.hasIncident(previous)
                            ? IncidentStatus.carryOver(previous, observedStatus())
                            : observedStatus());
        }
    }

    /** Returns the stored status, with fresh observations unless this reconcile has already published some. */
    private TimeNetworkStatus observedStatus() {
        TimeNetworkStatus stored = status.stored();
        if (hasObserved || stored.chain() == null) {
            return stored;
        }
        NetworkMembers identity = identities.readWithoutChecks();
        Observation observed = observe(identity);
        Instant now = operator.clock().instant();
        TimeNetworkStatus fresh =
                Rollout.decide(resolvedNetwork(identity), observed, stored, now).status();
        return ObservedStatus.of(stored, withConditions(auxiliary().observe(identity), fresh, now));
    }
}
