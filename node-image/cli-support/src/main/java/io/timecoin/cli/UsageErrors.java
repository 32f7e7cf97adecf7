package io.timecoin.cli;

import io.timecoin.api.text.Secrets;
import io.timecoin.api.text.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Reports a wrong command line as the error, a suggestion and a pointer to the help.
 *
 * @param habits maps words that people try, such as {@code backup} or {@code wallet pay}, to the command that does the
 *     job; neither has the program's name
 */
public record UsageErrors(Terminal terminal, CommandTree tree, Map<String, String> habits)
        implements IParameterExceptionHandler {
    /** Characters of the shortest token; keys and recovery phrases are longer. */
    private static final int MIN_SECRET_LENGTH = 16;

    @Override
    public int handleParseException(ParameterException error, String[] arguments) {
        CommandSpec command = error.getCommandLine().getCommandSpec();
        List<String> unmatched =
                error instanceof UnmatchedArgumentException unknown
                        ? unknown.getUnmatched()
                        : error.getCommandLine().getUnmatchedArguments();
        List<String> lines =
                new ArrayList<>(
                        unmatched.isEmpty()
                                ? explain(command, String.valueOf(error.getMessage()))
                                : explainUnknown(command, unmatched.getFirst()));
        lines.add("see " + command.qualifiedName() + " --help");
        terminal.printFailure(tree.name() + ": " + Secrets.maskUrls(String.join("\n", lines)));
        return command.exitCodeOnInvalidInput();
    }

    private static List<String> explain(CommandSpec command, String message) {
        if (!command.subcommands().isEmpty() && message.contains("subcommand")) {
            return List.of(
                    "%s needs a command: %s"
                            .formatted(command.name(), String.join(", ", command.subcommands().keySet())));
        }
        String error = message.replaceFirst("^Error: ", "");
        return List.of(Character.toLowerCase(error.charAt(0)) + error.substring(1));
    }

    private List<String> explainUnknown(CommandSpec command, String word) {
        if (word.matches("--?[A-Za-z].*")) {
            // The value may be a secret.
            String option = word.split("=", 2)[0];
            List<String> known =
                    command.options().stream().filter(one -> !one.hidden()).map(one -> one.longestName()).toList();
            return withSuggestions(
                    "%s has no option %s".formatted(command.name(), option), Spelling.closest(option, known));
        }
        if (command.subcommands().isEmpty()) {
            return List.of(
                    word.length() >= MIN_SECRET_LENGTH && Secrets.mayBeSecret(word)
                            ? "%s does not expect the argument of %d characters, which is not shown because it may be secret"
                                    .formatted(command.name(), word.length())
                            : "%s does not expect the argument \"%s\"".formatted(command.name(), word));
        }
        String group = (command.qualifiedName() + " ").substring(tree.name().length() + 1);
        return withSuggestions(
                "there is no command \"%s%s\"".formatted(group, word),
                commandsFor(group, word).stream().map(one -> tree.name() + " " + one).toList());
    }

    /** A command of that very name in another group is a better guess than a similar name in this one. */
    private List<String> commandsFor(String group, String word) {
        String habit = habits.get(group + word);
        if (habit != null) {
            return List.of(habit);
        }
        Map<String, List<String>> byName =
                paths(tree).collect(Collectors.groupingBy(path -> path.substring(path.lastIndexOf(' ') + 1)));
        List<String> close =
                Spelling.closest(word, byName.keySet().stream().sorted().toList()).stream()
                        .flatMap(name -> byName.getOrDefault(name, List.of()).stream())
                        .toList();
        List<String> inGroup =
                close.stream().filter(path -> path.startsWith(group) && path.indexOf(' ', group.length()) < 0).toList();
        return inGroup.isEmpty() ? close : inGroup;
    }

    private static Stream<String> paths(CommandTree group) {
        return group.subcommands().stream()
                .flatMap(command ->
                        Stream.concat(
                                Stream.of(command.name()), paths(command).map(path -> command.name() + " " + path)));
    }

    private static List<String> withSuggestions(String error, List<String> suggestions) {
        return suggestions.isEmpty()
                ? List.of(error)
                : List.of(error, "did you mean: " + String.join(", or ", suggestions));
    }
}
