package io.timecoin.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Every released node setting, command, exit code and metric still exists. New ones may be added. */
class ReleasedSettingsTest {
    private static final Path RELEASED = Path.of("src/test/resources/released/settings.txt");
    private static final Path METERS = Path.of("../../docs/reference/metrics.md");

    private final SortedSet<String> today = new TreeSet<>();

    @Test
    void everyReleasedSettingCommandExitCodeAndMeterIsThere() throws IOException {
        for (Setting setting : Setting.values()) {
            today.add("setting " + setting.key() + " or " + setting.variable());
        }
        addCommands(Main.commandLine());
        // Another test checks this page against the metrics that a node exports.
        List<String> meters = Files.readAllLines(METERS);
        meters.stream()
                .filter(line -> line.startsWith("| `time_node_"))
                .map(line -> line.split("\\|", -1))
                .forEach(cells -> today.add("meter" + cells[1].replace("`", "") + "is a" + cells[2].stripTrailing()));
        if (Boolean.getBoolean("released.update")) {
            Files.write(RELEASED, today);
        }

        assertThat(Files.readAllLines(RELEASED))
                .as("lines of %s that the node no longer keeps", RELEASED)
                .hasSizeGreaterThan(100)
                .filteredOn(line -> !today.contains(line))
                .isEmpty();
    }

    private void addCommands(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        String name = "command " + spec.qualifiedName();
        today.add(name);
        spec.optionsMap().keySet().forEach(flag -> today.add(name + " " + flag));
        spec.positionalParameters().forEach(place -> today.add(name + " " + place.index()));
        spec.usageMessage().exitCodeList().keySet().forEach(code -> today.add(name + " may end with " + code));
        command.getSubcommands().values().forEach(this::addCommands);
    }
}
