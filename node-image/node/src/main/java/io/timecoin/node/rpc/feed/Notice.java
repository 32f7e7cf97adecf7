package io.timecoin.node.rpc.feed;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A notification for subscribers.
 *
 * @param subjects the values that subscriptions filter by: addresses, outpoints as {@code txid:vout}, and block,
 *     transaction or node IDs
 * @param event the JSON payload, which must not be modified
 */
public record Notice(Topic topic, Set<String> subjects, ObjectNode event) {
    public Notice {
        subjects = Set.copyOf(subjects);
    }

    Notice withSubjects(Stream<String> more) {
        return new Notice(topic, Stream.concat(subjects.stream(), more).collect(Collectors.toSet()), event);
    }
}
