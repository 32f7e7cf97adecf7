package io.timecoin.operator.controller;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.ControllerRevisionBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.apply.Incident;
import io.timecoin.operator.controller.apply.IncidentException;
import io.timecoin.operator.controller.observe.ClusterView;
import io.timecoin.operator.controller.observe.VersionCache;
import io.timecoin.operator.controller.resources.MasternodeIdentity;
import io.timecoin.operator.controller.resources.RevisionContent;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.operator.rollout.network.Revision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The stored revisions of a network. Written once each: what a masternode goes back to is what it ran. */
final class Revisions {
    private final TimeNetwork network;
    private final ClusterView cluster;
    private final Applier applier;
    private final VersionCache<RevisionContent> contents;
    private final VersionCache<RevisionContent> lastSeen;
    private final SettingsFiles settings;
    private final Names names;

    /** Id of the revision that the spec asks for. */
    private final String desired;

    private final Map<String, Optional<RevisionContent>> found = new HashMap<>();

    Revisions(TimeNetwork network, ClusterView cluster, Applier applier, Caches caches) {
        this.network = network;
        this.cluster = cluster;
        this.applier = applier;
        this.contents = caches.revisions();
        this.lastSeen = caches.lastRevisions();
        this.settings = new SettingsFiles(network, cluster, applier, caches.lastSettings());
        this.names = new Names(network.getMetadata().getName());
        this.desired = Revision.of(network.getSpec()).id();
    }

    /** The revision that the spec asks for, if it is not kept yet. */
    Optional<RevisionContent> findNew(List<MasternodeIdentity> masternodes) {
        if (cluster.find(ControllerRevision.class, names.revision(desired)).isPresent()) {
            return Optional.empty();
        }
        RevisionContent content = RevisionContent.of(network);
        if (applier.isOpenShift()) {
            content = content.withUsersOfPlatform();
        }
        for (MasternodeIdentity masternode : masternodes) {
            if (!content.hasPool(masternode.pool())) {
                Optional<RevisionContent> current = currentOf(masternode);
                if (current.isPresent()) {
                    content = content.withPoolOf(current.get(), masternode.pool());
                }
            }
        }
        return Optional.of(content);
    }

    /** Keeps a revision, with the settings that its Pods read. */
    void keep(RevisionContent revision) throws IncidentException {
        settings.ensure(revision.configMaps());
        applier.createOnce(revision.resource(network));
        found.remove(revision.id());
    }

    /**
     * Repairs and adopts the revisions that are in use, and their settings. One that was deleted is written again
     * as this process saw it last: the spec cannot render an earlier revision.
     */
    void repair(TimeNetworkStatus status) throws IncidentException {
        Set<String> mounted = new TreeSet<>();
        for (String id : used(status)) {
            String key = network.getMetadata().getUid() + "/" + id;
            Optional<ControllerRevision> stored = stored(id);
            if (stored.isPresent()) {
                ObjectMeta wanted = RevisionContent.metadata(network, id);
                applier.adopt(stored.get(), wanted.getLabels(), wanted.getOwnerReferences());
            }
            Optional<RevisionContent> content =
                    stored.flatMap(this::content).or(() -> lastSeen.find(key, id));
            if (content.isPresent()) {
                lastSeen.keep(key, id, content.get());
                mounted.addAll(content.get().configMaps());
                if (stored.isEmpty()) {
                    applier.createOnce(content.get().resource(network));
                }
            }
        }
        settings.ensure(mounted);
    }

    /** A revision as it is stored. */
    RevisionContent require(String id) throws IncidentException {
        Optional<RevisionContent> stored = find(id);
        if (stored.isEmpty()) {
            throw new IncidentException(
                    Incident.Reason.REVISION_MISSING,
                    "ControllerRevision %s is needed but missing: change the spec to create a new one"
                            .formatted(names.revision(id)));
        }
        return stored.get();
    }

    /** The kept revisions whose Pods look in this pool as those of a kept one do, that one included. */
    Set<String> alike(String id, String pool) {
        Optional<RevisionContent> content = find(id);
        return kept().filter(other ->
                        content.flatMap(known ->
                                        find(other)
                                                .filter(one ->
                                                        known.isAlike(one, pool, names.network())))
                                .isPresent())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Ids of all that are kept; the informer may not have seen the one that the spec asks for. */
    private Stream<String> kept() {
        return Stream.concat(
                        Stream.of(desired),
                        cluster.all(ControllerRevision.class).stream()
                                .flatMap(stored -> Labels.find(stored, Labels.REVISION).stream()))
                .distinct();
    }

    /** A revision as it is stored; the informer may not have seen one that was just made. */
    Optional<RevisionContent> find(String id) {
        return found.computeIfAbsent(id, this::read);
    }

    private Optional<RevisionContent> read(String id) {
        return stored(id).flatMap(this::content);
    }

    private Optional<ControllerRevision> stored(String id) {
        ControllerRevision named =
                new ControllerRevisionBuilder()
                        .withNewMetadata()
                        .withName(names.revision(id))
                        .withNamespace(network.getMetadata().getNamespace())
                        .endMetadata()
                        .build();
        return cluster.find(ControllerRevision.class, names.revision(id))
                .or(() -> applier.read(named));
    }

    private Optional<RevisionContent> content(ControllerRevision stored) {
        Optional<RevisionContent> known = contents.find(stored);
        if (known.isPresent()) {
            return known;
        }
        Optional<RevisionContent> read = RevisionContent.read(stored);
        read.ifPresent(content -> contents.keep(stored, content));
        return read;
    }

    /** Deletes the revisions that nothing goes back to any more, and the settings that they alone read. */
    void removeUnused(TimeNetworkStatus status) {
        Set<String> used = used(status);
        List<ControllerRevision> kept = new ArrayList<>();
        for (ControllerRevision stored : cluster.all(ControllerRevision.class)) {
            if (Labels.find(stored, Labels.REVISION).filter(id -> !used.contains(id)).isPresent()) {
                applier.delete(stored);
            } else {
                kept.add(stored);
            }
        }
        settings.removeUnused(
                kept.stream()
                        .flatMap(stored -> content(stored).stream())
                        .flatMap(content -> content.configMaps().stream()));
    }

    /** What the spec asks for, what a masternode or its Pod runs, what a rollback goes to, and the history. */
    private Set<String> used(TimeNetworkStatus status) {
        Set<String> used = new HashSet<>();
        used.add(desired);
        Stream.of(StatefulSet.class, Pod.class)
                .flatMap(kind -> cluster.all(kind).stream())
                .flatMap(object -> Labels.find(object, Labels.REVISION).stream())
                .forEach(used::add);
        Optional.ofNullable(status.stable()).map(StableRevision::revision).ifPresent(used::add);
        Optional.ofNullable(status.rollout()).map(RolloutStatus::revision).ifPresent(used::add);
        status.history().stream().map(RolloutRecord::revision).forEach(used::add);
        return used;
    }

    private Optional<RevisionContent> currentOf(MasternodeIdentity masternode) {
        return cluster.find(StatefulSet.class, names.statefulSet(masternode.name()))
                .flatMap(set -> Labels.find(set, Labels.REVISION))
                .flatMap(this::find);
    }
}
