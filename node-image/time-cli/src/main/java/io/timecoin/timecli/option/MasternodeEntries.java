package io.timecoin.timecli.option;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Set;

/** Rewrites the entries of a masternode list for people. Their fields are those of the reference node. */
final class MasternodeEntries {
    private static final Set<String> EPOCH_SECONDS = Set.of("last_heartbeat", "registered_at", "uptime_start");

    private MasternodeEntries() {}

    /** Returns a copy in which each entry has its name as {@code name}, its times as dates, and no unknown field. */
    static JsonNode readable(JsonNode result) {
        JsonNode copy = result.deepCopy();
        for (JsonNode found : copy.findParents("last_heartbeat")) {
            if (found instanceof ObjectNode entry) {
                rewrite(entry);
            }
        }
        return copy;
    }

    private static void rewrite(ObjectNode entry) {
        ObjectNode fields = entry.deepCopy();
        entry.removeAll();
        fields.forEachEntry((name, value) -> {
            if (EPOCH_SECONDS.contains(name) && value.isNumber()) {
                entry.put(name, Instant.ofEpochSecond(value.longValue()).toString());
            } else if (!value.isNull()) {
                entry.set(name.equals("address") ? "name" : name, value);
            }
        });
    }
}
