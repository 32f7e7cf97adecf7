package io.timecoin.operator.rollout.reconcile;

import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.network.RevisionFields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what masternodes run, as far as the stable and the desired revision tell. It hashes each field only once.
 */
final class PoolChanges {
    private record Template(String revision, String pool) {}

    private final ReconcileInput input;
    private final RevisionHistory history;
    private final Map<String, RevisionFields> fields = new HashMap<>();
    private final Map<Template, Set<String>> changes = new HashMap<>();
    private final Map<Template, String> settings = new HashMap<>();

    PoolChanges(ReconcileInput input) {
        this.input = input;
        history = RevisionHistory.of(input);
    }

    /** Whether these masternodes together have every change that this one has. Never so for a superseded revision. */
    boolean cover(List<Masternode> others, Masternode masternode) {
        Set<String> shown =
                others.stream()
                        .flatMap(other -> templateOf(other).stream())
                        .distinct()
                        .flatMap(template -> changesOf(template).stream())
                        .collect(Collectors.toSet());
        return templateOf(masternode).map(this::changesOf).filter(shown::containsAll).isPresent();
    }

    /** Whether a masternode has the image and settings that a pool has on a revision, its tier and addresses aside. */
    boolean runsLike(Masternode masternode, String pool, String revision) {
        if (masternode.pool().equals(pool) && masternode.hasTemplateOf(revision)) {
            return true;
        }
        Optional<String> wanted = templateOf(pool, revision::equals).flatMap(this::settingsOf);
        return wanted.isPresent() && wanted.equals(templateOf(masternode).flatMap(this::settingsOf));
    }

    private Optional<Template> templateOf(Masternode masternode) {
        return templateOf(masternode.pool(), masternode::hasTemplateOf);
    }

    private Optional<Template> templateOf(String pool, Predicate<String> isRevision) {
        return Stream.concat(Stream.of(input.desired()), history.stable().stream())
                .map(Revision::id)
                .filter(isRevision)
                .findFirst()
                .map(id -> new Template(id, pool));
    }

    private Set<String> changesOf(Template template) {
        return changes.computeIfAbsent(
                template, _ -> history.stableFields().changesOf(template.pool(), fieldsOf(template)));
    }

    private Optional<String> settingsOf(Template template) {
        RevisionFields known = fieldsOf(template);
        return known.hasPool(template.pool())
                ? Optional.of(settings.computeIfAbsent(template, _ -> known.settingsOf(template.pool())))
                : Optional.empty();
    }

    private RevisionFields fieldsOf(Template template) {
        return fields.computeIfAbsent(
                template.revision(),
                id -> history.isStable(id) ? history.stableFields() : RevisionFields.of(input.spec()));
    }
}
