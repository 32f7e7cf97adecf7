package io.timecoin.timenet.recovery;

import java.util.List;
import java.util.Optional;

/**
 * The silent voters that their owner has stopped with {@code timenet stop}, which a recovery would give up for good.
 */
record StoppedVoters(List<String> names) {
    StoppedVoters {
        names = List.copyOf(names);
    }

    /** Names the cheaper cure; empty if no voter is stopped. */
    Optional<String> advice() {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Only stopped, not lost: %s. Run timenet start %s, and recover only if that fails."
                                .formatted(String.join(", ", names), String.join(" ", names)));
    }
}
