package io.timecoin.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command that a message tells the user to run, such as {@code timenet start gold-0} in "down until timenet start
 * gold-0, or until a rollout". It ends with the last argument before a punctuation mark or the next command. A word of
 * small letters is taken for prose unless it is the subcommand, follows an option, or comes shortly before another
 * argument.
 *
 * @param start the index in the message of its first character
 * @param words the program, the subcommand and the arguments
 */
public record PrintedCommand(int start, List<String> words) {
    private static final String PROGRAM = "(?:timenet|time-cli|time-node|kubectl|docker|curl|export)";

    /** A word without the punctuation that follows it. */
    private static final String WORD = "[^\\s,;()`]*[^\\s,;()`.:]";

    private static final Pattern CLAUSE =
            Pattern.compile("(?<![\\w-])%1$s(?: (?!%1$s )%2$s)+".formatted(PROGRAM, WORD));

    /** The longest run of plain words within a command, as in {@code node gold-0 snapshot import FILE}. */
    private static final int MAX_PLAIN_WORDS = 2;

    /** The subcommands that have subcommands. */
    private static final List<String> GROUPS = List.of("wallet", "masternode", "image");

    public PrintedCommand {
        words = List.copyOf(words);
    }

    /** Finds the commands in a message, in order. */
    public static List<PrintedCommand> in(String message) {
        List<PrintedCommand> commands = new ArrayList<>();
        Matcher clause = CLAUSE.matcher(message);
        while (clause.find()) {
            List<String> words = List.of(clause.group().split(" ", -1));
            // The arguments of other programs cannot be told from prose.
            int length = words.getFirst().startsWith("time") ? nameLength(words) : words.size();
            for (int i = length; i < words.size() && i <= length + MAX_PLAIN_WORDS; i++) {
                if (!words.get(i).matches("[a-z']+") || words.get(i - 1).startsWith("-")) {
                    length = i + 1;
                }
            }
            commands.add(new PrintedCommand(clause.start(), words.subList(0, length)));
        }
        return commands;
    }

    /**
     * Adds options to each command of a message. They go right after the subcommand, where every command takes them.
     *
     * @param options returns the words to add to a command, or none
     */
    public static String addOptions(String message, Function<PrintedCommand, List<String>> options) {
        StringBuilder completed = new StringBuilder(message);
        for (PrintedCommand command : in(message).reversed()) {
            List<String> added = options.apply(command);
            if (!added.isEmpty()) {
                completed.insert(command.start + command.name().length(), " " + String.join(" ", added));
            }
        }
        return completed.toString();
    }

    /** Returns an argument as a shell needs it: in quotes if it has a space or another special character. */
    public static String quote(String argument) {
        return argument.matches("[\\w./:=@%+,-]+") ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }

    /** The program and its subcommand, such as {@code timenet up} or {@code time-cli wallet balance}. */
    public String name() {
        return String.join(" ", words.subList(0, nameLength(words)));
    }

    /** The index in the message after its last character. */
    public int end() {
        return start + String.join(" ", words).length();
    }

    private static int nameLength(List<String> words) {
        return words.size() > 2 && GROUPS.contains(words.get(1)) ? 3 : 2;
    }
}
