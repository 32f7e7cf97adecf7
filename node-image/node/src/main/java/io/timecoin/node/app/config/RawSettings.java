package io.timecoin.node.app.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.timecoin.api.text.Spelling;
import io.timecoin.node.settings.Setting;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Collects the unparsed settings. Flags override the environment, which overrides the file. */
final class RawSettings {
    /** Variables that Kubernetes injects for a Service named {@code time-…}; they are not reported as typos. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile("TIME_.*_(SERVICE_HOST|SERVICE_PORT(_.*)?|PORT(_\\d+_(TCP|UDP).*)?)");

    /** Prefixes that no other program uses, unlike those of {@code TIME_ZONE} or {@code TIME_SYNC_SERVER}. */
    private static final List<String> OWN_SECTIONS = List.of("TIME_P2P_", "TIME_RPC_", "TIME_CONSENSUS_");

    /** Variables that {@code time-cli} reads. */
    private static final Set<String> CLIENT_VARIABLES = Set.of("TIME_RPC_URL", "TIME_RPC_COOKIE", "TIME_RPC_CA");

    private static final String VERSION = "TIME_VERSION";
    private static final String COMMIT = "TIME_COMMIT";

    private final Map<Setting, RawValue> given = new EnumMap<>(Setting.class);
    private final ConfigProblems problems;
    private JsonNode peers = MissingNode.getInstance();
    private String version = "unknown";
    private String commit = "unknown";

    /**
     * The unparsed value of one setting.
     *
     * @param place where it was set, for error messages
     */
    record RawValue(String place, String text) {}

    RawSettings(ConfigProblems problems) {
        this.problems = problems;
    }

    void addFile(Path file) throws ConfigException {
        JsonNode root = YamlFile.read(file);
        if (root.isMissingNode()) {
            return;
        }
        if (!root.isObject()) {
            throw new ConfigException(file + ": must be keys and values, such as \"name: gold-0\"");
        }
        addSection(file, "", root);
    }

    private void addSection(Path file, String prefix, JsonNode section) {
        section.properties().forEach(field -> addField(file, prefix + field.getKey(), field.getValue()));
    }

    private void addField(Path file, String key, JsonNode value) {
        String place = file + ": " + key;
        Optional<Setting> setting = Setting.ofKey(key);
        if (setting.isPresent() && setting.get() == Setting.PEERS) {
            peers = value;
            given.put(Setting.PEERS, new RawValue(place, ""));
        } else if (setting.isPresent() && value.isValueNode()) {
            if (!value.isNull()) {
                given.put(setting.get(), new RawValue(place, value.asText()));
            }
        } else if (setting.isPresent() && setting.get().isList() && value.isArray()) {
            given.put(setting.get(), new RawValue(place, joined(value)));
        } else if (setting.isPresent()) {
            problems.add(place, "must be a single value");
        } else if (Setting.isSection(key) && value.isObject()) {
            addSection(file, key + ".", value);
        } else if (!Setting.isSection(key)) {
            problems.add(place, unknownKey(key));
        } else if (!value.isNull()) {
            problems.add(place, "must be keys and values");
        }
    }

    /** Converts a YAML list to the comma-separated form of variables and flags. */
    private static String joined(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).collect(Collectors.joining(","));
    }

    private static String unknownKey(String key) {
        String meant =
                Spelling.withinOneEdit(key, Setting.keys()).map(known -> "; do you mean " + known + "?").orElse("");
        return "unknown key" + meant + "; known keys: " + String.join(", ", Setting.keys());
    }

    void addEnvironment(Map<String, String> environment) {
        version = environment.getOrDefault(VERSION, version);
        commit = environment.getOrDefault(COMMIT, commit);
        environment.entrySet().stream()
                .filter(variable -> variable.getKey().startsWith(Setting.VARIABLE_PREFIX))
                .filter(variable -> !SERVICE_LINK.matcher(variable.getKey()).matches())
                .filter(variable -> !variable.getKey().equals(VERSION))
                .filter(variable -> !variable.getKey().equals(COMMIT))
                .sorted(Map.Entry.comparingByKey())
                .forEach(this::addVariable);
    }

    private void addVariable(Map.Entry<String, String> variable) {
        String place = "environment variable " + variable.getKey();
        Setting.ofVariable(variable.getKey())
                .ifPresentOrElse(
                        setting -> addText(setting, new RawValue(place, variable.getValue())),
                        () ->
                                suggestVariable(variable.getKey())
                                        .ifPresent(
                                                meant -> problems.add(place, "unknown; do you mean " + meant + "?")));
    }

    /** Suggests the node's variables that a name may be a typo of; empty for another program's variable. */
    private static Optional<String> suggestVariable(String variable) {
        List<String> ours = Setting.variables();
        return Spelling.withinOneEdit(variable, ours)
                .or(() ->
                        OWN_SECTIONS.stream()
                                .filter(variable::startsWith)
                                .filter(_ -> !CLIENT_VARIABLES.contains(variable))
                                .findFirst()
                                .map(section ->
                                        ours.stream()
                                                .filter(name -> name.startsWith(section))
                                                .collect(Collectors.joining(" or "))));
    }

    void addFlags(Map<String, String> flags) {
        flags.forEach((key, text) -> {
            String place = "--set " + key;
            Setting.ofKey(key)
                    .ifPresentOrElse(
                            setting -> addText(setting, new RawValue(place, text)),
                            () -> problems.add(place, unknownKey(key)));
        });
    }

    private void addText(Setting setting, RawValue text) {
        if (setting == Setting.PEERS) {
            problems.add(text.place(), "is a list: write it in the file, or name a peersFile");
        } else {
            given.put(setting, text);
        }
    }

    void remove(Setting setting) {
        given.remove(setting);
    }

    Optional<RawValue> get(Setting setting) {
        return Optional.ofNullable(given.get(setting));
    }

    /** The list under {@code peers}, or a missing node. */
    JsonNode peers() {
        return peers;
    }

    String version() {
        return version;
    }

    String commit() {
        return commit;
    }
}
