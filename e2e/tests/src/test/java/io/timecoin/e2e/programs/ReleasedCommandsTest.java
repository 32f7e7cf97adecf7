package io.timecoin.e2e.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.bench.BenchCommand;
import io.timecoin.cli.context.CliContext;
import io.timecoin.release.Release;
import io.timecoin.timecli.TimeCliCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Every released command still accepts its released options and arguments. New ones may be added. */
class ReleasedCommandsTest {
    private static final Path RELEASED = Path.of("src/test/resources/released/commands.txt");

    private final SortedSet<String> today = new TreeSet<>();

    @Test
    void everyReleasedCommandIsThereWithItsArgumentsAndExitCodes() throws IOException {
        CliContext context = CliContext.ofProcess();
        add("timenet", BenchCommand.timenetWithBenchmarks(context));
        add("timenet release", Release.commandLine(context));
        add("time-cli", TimeCliCommand.commandLine(context));
        if (Boolean.getBoolean("released.update")) {
            Files.write(RELEASED, today);
        }

        assertThat(Files.readAllLines(RELEASED))
                .as("lines of %s that the command line no longer keeps", RELEASED)
                .hasSizeGreaterThan(600)
                .filteredOn(line -> !today.contains(line))
                .isEmpty();
    }

    private void add(String name, CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        if (spec.usageMessage().hidden()) {
            return;
        }
        today.add(name);
        spec.usageMessage().exitCodeList().keySet().forEach(code -> today.add(name + " may end with " + code));
        spec.optionsMap().forEach((flag, option) -> addOption(name + " " + flag, option));
        spec.positionalParameters().forEach(place -> add(name + " argument " + place.index(), place));
        command.getSubcommands().forEach((alias, one) -> add(name + " " + alias, one));
    }

    private void addOption(String name, OptionSpec option) {
        today.add(name);
        if (option.usageHelp() || option.versionHelp()) {
            return;
        }
        if (option.arity().min() == 0) {
            today.add(name + " may stand without a value");
        }
        add(name, option);
    }

    private void add(String name, ArgSpec argument) {
        if (!argument.required()) {
            today.add(name + " may be left out");
        }
        if (argument.arity().max() > 0) {
            today.add(name + " takes a value");
        }
        if (argument.type().isEnum()) {
            for (Object value : argument.type().getEnumConstants()) {
                today.add(name + " may be " + value);
            }
        }
    }
}
