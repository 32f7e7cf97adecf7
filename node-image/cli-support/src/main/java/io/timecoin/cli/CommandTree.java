package io.timecoin.cli;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Holds a command and its subcommands, and builds their parsers on demand. Building all would slow every command. */
public record CommandTree(String name, Supplier<CommandLine> parser, List<CommandTree> subcommands) {
    /** A command, annotated with {@link Command}, and its subcommands. */
    public static CommandTree of(Object command, List<CommandTree> subcommands) {
        return new CommandTree(
                command.getClass().getAnnotation(Command.class).name(), () -> new CommandLine(command), subcommands);
    }

    /** Commands without subcommands, each annotated with {@link Command}. */
    public static List<CommandTree> leaves(Object... commands) {
        return Stream.of(commands).map(command -> of(command, List.of())).toList();
    }

    /** Rewrites {@code help [COMMAND]} and {@code version}, which people try first, as their options. */
    public static List<String> withHelpAsOption(List<String> arguments) {
        if (arguments.isEmpty() || !List.of("help", "version").contains(arguments.getFirst())) {
            return arguments;
        }
        return Stream.concat(arguments.stream().skip(1), Stream.of("--" + arguments.getFirst())).toList();
    }

    /**
     * Builds the parser for these arguments. It has only the subcommand that they start with; if they start with none,
     * it has all, for the help and for suggestions.
     */
    public CommandLine commandLine(List<String> arguments) {
        CommandLine command = parser.get();
        for (CommandTree subcommand : subcommands) {
            if (!arguments.isEmpty() && subcommand.name.equals(arguments.getFirst())) {
                List<String> rest = arguments.subList(1, arguments.size());
                return command.addSubcommand(subcommand.name, subcommand.commandLine(rest));
            }
        }
        subcommands.forEach(each -> command.addSubcommand(each.name, each.commandLine(List.of())));
        return command;
    }
}
