package io.timecoin.timenet.local.process;

import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.timenet.state.Assignment;
import io.timecoin.timenet.state.NetworkFolder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Reads and writes the revisions of a local network, one file each. */
public record RevisionStore(NetworkFolder network) {
    /** Returns a stored revision. */
    public Optional<RevisionTemplate> find(String id) {
        return StateFiles.read(network.revision(id), RevisionTemplate.class);
    }

    /** Stores the spec's revision, unless its file is complete. */
    public void store(TimeNetworkSpec spec) {
        RevisionTemplate template = templateOf(spec);
        if (!find(template.id()).equals(Optional.of(template))) {
            StateFiles.write(network.revision(template.id()), template);
        }
    }

    /** Adds the fields to the file of the spec's revision, if an older release wrote it without them. */
    public void addFields(TimeNetworkSpec spec) {
        if (find(Revision.of(spec).id()).filter(stored -> stored.fields().isEmpty()).isPresent()) {
            store(spec);
        }
    }

    /**
     * Returns the revision of a spec, which need not be stored, and those of the others that can be found.
     *
     * @return the templates by ID
     */
    public Map<String, RevisionTemplate> load(TimeNetworkSpec spec, Set<String> others) {
        RevisionTemplate wanted = templateOf(spec);
        Map<String, RevisionTemplate> templates = new TreeMap<>(Map.of(wanted.id(), wanted));
        others.stream()
                .filter(id -> !id.isEmpty() && !id.equals(wanted.id()))
                .flatMap(id -> findWithFields(id).stream())
                .forEach(template -> templates.put(template.id(), template));
        return templates;
    }

    /** A preview must not write, so it takes the fields that an older file lacks from the stored spec. */
    private Optional<RevisionTemplate> findWithFields(String id) {
        Optional<RevisionTemplate> stored = find(id);
        return stored.filter(template -> !template.fields().isEmpty())
                .or(() ->
                        network.desired()
                                .map(TimeNetwork::getSpec)
                                .filter(spec -> Revision.of(spec).id().equals(id))
                                .map(this::templateOf))
                .or(() -> stored);
    }

    /** A pool that left the spec keeps the variables that its masternodes were assigned, until they are removed. */
    private RevisionTemplate templateOf(TimeNetworkSpec spec) {
        RevisionTemplate fresh = RevisionTemplate.of(spec);
        RevisionTemplate template =
                find(fresh.id())
                        .map(stored ->
                                new RevisionTemplate(stored.id(), stored.image(), stored.environment(), fresh.fields()))
                        .orElse(fresh);
        List<Assignment> dropped =
                network.allNodes().stream()
                        .flatMap(node -> node.assignment().stream())
                        .filter(one -> !fresh.environment().containsKey(one.pool()))
                        .filter(one -> !one.revision().equals(fresh.id()))
                        .toList();
        for (Assignment one : dropped) {
            Optional<RevisionTemplate> assigned = find(one.revision());
            if (assigned.isPresent()) {
                template = template.withPoolOf(assigned.get(), one.pool());
            }
        }
        return template;
    }
}
