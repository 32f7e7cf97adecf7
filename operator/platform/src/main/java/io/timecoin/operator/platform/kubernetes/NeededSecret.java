package io.timecoin.operator.platform.kubernetes;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A Secret that a spec names, and that its owner must create.
 *
 * @param entries those that it must have
 * @param field the path in the spec that names it
 */
public record NeededSecret(String name, List<String> entries, String field) {
    public NeededSecret {
        entries = List.copyOf(entries);
    }

    /** Returns the Secret of an optional field. */
    public static Optional<NeededSecret> of(@Nullable String name, List<String> entries, String field) {
        return Optional.ofNullable(name).map(given -> new NeededSecret(given, entries, field));
    }

    /** Says what is wrong with the live Secret, and what to do. */
    public Optional<String> problem(Optional<Secret> live) {
        if (live.isEmpty()) {
            String content = entries.isEmpty() ? "" : " with " + String.join(" and ", entries);
            return Optional.of("there is no Secret %s: create it%s, or correct %s".formatted(name, content, field));
        }
        return entries.stream()
                .filter(entry -> SecretEntries.find(live.get(), entry).orElse("").isBlank())
                .findFirst()
                .map(entry -> "Secret %s has no %s: add it, or correct %s".formatted(name, entry, field));
    }
}
