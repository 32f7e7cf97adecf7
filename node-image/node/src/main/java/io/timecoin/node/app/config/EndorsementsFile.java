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

    private final Path path;
    private FileVersion seen = FileVersion.MISSING;

    public EndorsementsFile(Path path) {
        this.path = path;
    }

    /**
     * Returns the list if the file has changed since the last call.
     *
     * @throws ConfigException if the file is invalid or unreadable; thrown once for each version of the file
     */
    public Optional<Set<NodeId>> readIfChanged() throws ConfigException {
        FileVersion version = FileVersion.of(path);
        if (version.equals(seen)) {
            return Optional.empty();
        }
        seen = version;
        return Optional.of(version.equals(FileVersion.MISSING) ? Set.of() : read());
    }

    private Set<NodeId> read() throws ConfigException {
        JsonNode list = YamlFile.read(path);
        if (!list.isArray() && !list.isMissingNode() && !list.isNull()) {
            throw new ConfigException(path + ": must be a list of {id, name}");
        }
        ConfigProblems problems = new ConfigProblems();
        Set<NodeId> ids = new TreeSet<>();
        for (int i = 0; i < list.size(); i++) {
            String place = path + ": [" + i + "]";
            if (list.get(i).hasNonNull("id")) {
                problems.parse(place + ".id", list.get(i).get("id").asText(), PeerEntries::id)
                        .ifPresent(ids::add);
            } else {
                problems.add(place, "must be {id, name}");
            }
        }
        problems.throwIfAny();
        return ids;
    }
}
