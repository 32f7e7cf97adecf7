package io.timecoin.node.app.config;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.crypto.NodeId;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads the masternodes that this node's owner endorses for a seat: a YAML list of {@code {id, name}}, where the name
 * is informational. The file may change at runtime; a missing file means no endorsements.
 */
public final class EndorsementsFile {
    /** The default file name, which lets a platform write the file without a setting that older nodes reject. */
    static final String NAME = "endorsed.yaml";

    private EndorsementsFile() {}

    public static WatchedFile<Set<NodeId>> at(Path path) {
        return new WatchedFile<>(path, EndorsementsFile::read, Optional.of(Set.of()));
    }

    private static Set<NodeId> read(Path path) throws ConfigException {
        JsonNode list = YamlFile.read(path);
        if (!list.isArray() && !list.isMissingNode() && !list.isNull()) {
            throw new ConfigException(path + ": must be a list of {id, name}");
        }
        ConfigProblems problems = new ConfigProblems();
        Set<NodeId> ids = new TreeSet<>();
        for (int i = 0; i < list.size(); i++) {
            String place = path + ": [" + i + "]";
            if (list.get(i).hasNonNull("id")) {
                problems.parse(place + ".id", list.get(i).get("id").asText(), PeerEntries::id).ifPresent(ids::add);
            } else {
                problems.add(place, "must be {id, name}");
            }
        }
        problems.throwIfAny();
        return ids;
    }
}
