package io.timecoin.e2e.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.bench.BenchCommand;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.app.Main;
import io.timecoin.release.Release;
import io.timecoin.timecli.TimeCliCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** docs/reference/commands.md matches each command's help. Shared exit codes and options appear once per program. */
class CommandsPageTest {
    private static final Path PAGE = Path.of("../../docs/reference/commands.md");
    private static final String BEGIN = "<!-- commands -->\n";
    private static final int WIDTH = 110;

    /** An option that at least this many commands describe identically is printed once. */
    private static final int SHARED_BY = 5;

    private static final Set<String> EXIT_CODES =
            Set.of(UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST_HEADING, UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST);

    @Test
    void thePageShowsTheHelpOfEveryCommand() throws IOException {
        StringBuilder commands = new StringBuilder();
        programs().forEach(program -> describeProgram(program.setUsageHelpWidth(WIDTH), commands));
        String page = Files.readString(PAGE);
        String head = page.substring(0, page.indexOf(BEGIN) + BEGIN.length());

        if (Boolean.getBoolean("docs.update")) {
            page = head + commands;
            Files.writeString(PAGE, page);
        }

        assertThat(page)
                .as(
                        "%s is out of date; renew it: ./timenet test e2e/tests -Dtest=CommandsPageTest -DskipITs -Ddocs.update=true",
                        PAGE)
                .isEqualTo(head + commands);
    }

    /** A list of commands shows only the first line of each description. */
    @Test
    void noHelpEndsInTheMiddleOfASentence() {
        assertThat(programs().stream().flatMap(CommandsPageTest::helpTexts))
                .filteredOn(text -> !text.endsWith("."))
                .isEmpty();
    }

    private static Stream<String> helpTexts(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        String[] description = spec.usageMessage().description();
        return Stream.of(
                        Stream.of(description).limit(1),
                        Stream.of(String.join(" ", description)),
                        spec.args().stream().map(argument -> String.join(" ", argument.description())),
                        command.getSubcommands().values().stream().flatMap(CommandsPageTest::helpTexts))
                .flatMap(texts -> texts)
                .filter(text -> !text.isEmpty());
    }

    private static List<CommandLine> programs() {
        CliContext context = CliContext.ofProcess();
        return List.of(
                BenchCommand.timenetWithBenchmarks(context),
                Release.commandLine(context),
                TimeCliCommand.commandLine(context),
                Main.commandLine());
    }

    private static void describeProgram(CommandLine program, StringBuilder page) {
        List<OptionSpec> shared = sharedOptions(program);
        describe(program, "##", shared.stream().map(CommandsPageTest::key).toList(), page);
        if (!shared.isEmpty()) {
            page.append("\n### Shared options of %s\n\n".formatted(program.getCommandName()))
                    .append("A command takes those that its usage line names.\n\n```\n")
                    .append(
                            program.setColorScheme(Help.defaultColorScheme(Ansi.OFF))
                                    .getHelp()
                                    .optionListExcludingGroups(shared)
                                    .stripTrailing())
                    .append("\n```\n");
        }
    }

    private static List<OptionSpec> sharedOptions(CommandLine program) {
        return options(program)
                .collect(Collectors.groupingBy(CommandsPageTest::key, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(alike -> alike.size() >= SHARED_BY)
                .map(List::getFirst)
                .toList();
    }

    private static Stream<OptionSpec> options(CommandLine command) {
        return Stream.concat(
                command.getCommandSpec().options().stream()
                        .filter(option -> !option.hidden() && option.group() == null),
                command.getSubcommands().values().stream().distinct().flatMap(CommandsPageTest::options));
    }

    private static String key(OptionSpec option) {
        return option.longestName() + " " + List.of(option.description());
    }

    private static void describe(CommandLine command, String heading, List<String> shared, StringBuilder page) {
        if (command.getCommandSpec().usageMessage().hidden()) {
            return;
        }
        command.getHelpSectionMap()
                .put(
                        UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                        help ->
                                help.optionListExcludingGroups(
                                        help.commandSpec().options().stream()
                                                .filter(option ->
                                                        !option.hidden()
                                                                && option.group() == null
                                                                && !shared.contains(key(option)))
                                                .toList()));
        page.append("\n%s %s\n\n".formatted(heading, command.getCommandSpec().qualifiedName()))
                .append("```\n")
                .append(command.getUsageMessage(Ansi.OFF).strip())
                .append("\n```\n");
        command.getSubcommands().values().stream()
                .distinct()
                .forEach(below -> describe(withoutExitCodesOf(command, below), "###", shared, page));
    }

    private static CommandLine withoutExitCodesOf(CommandLine above, CommandLine command) {
        return exitCodes(command).equals(exitCodes(above))
                ? command.setHelpSectionKeys(
                        command.getHelpSectionKeys().stream().filter(section -> !EXIT_CODES.contains(section)).toList())
                : command;
    }

    private static Map<String, String> exitCodes(CommandLine command) {
        return command.getCommandSpec().usageMessage().exitCodeList();
    }
}
