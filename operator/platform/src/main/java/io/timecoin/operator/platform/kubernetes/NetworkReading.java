package io.timecoin.operator.platform.kubernetes;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.UnreadableField;
import java.util.Optional;

/**
 * Holds the readable part of a {@link StoredNetwork}.
 *
 * @param network the resource without its unreadable fields. If any were dropped, its spec may be used to observe the
 *     network, but must be neither rolled out nor written back
 * @param unreadable the first unreadable field of the spec
 */
public record NetworkReading(TimeNetwork network, Optional<UnreadableField> unreadable) {
    /** False if a required field is unreadable, so that only metadata and status are left. */
    public boolean hasSpec() {
        return network.getSpec() != null;
    }

    /** Describes the unreadable field and what to do, for conditions and errors. */
    public Optional<String> problem() {
        return unreadable.map(field ->
                "%s of TimeNetwork %s cannot be read: %s; correct it, for example with kubectl edit. Until then the masternodes are left as they are"
                        .formatted(field.path(), network.getMetadata().getName(), field.message()));
    }
}
