package io.timecoin.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The first help of a program, which fits a terminal of 24 lines and 80 columns.
 *
 * @param mainJob the commands that most users need, each with a summary
 * @param tasks the other commands, by name only
 * @param examples whole command lines
 */
public record HelpPage(List<Entry> mainJob, List<Task> tasks, List<String> examples) {
    private static final int WIDTH = 80;

    /** A command, such as {@code up [FILE]}, and what it does. */
    public record Entry(String usage, String summary) {}

    /** The commands that serve one task. */
    public record Task(String title, List<String> commands) {
        public Task(String title, String... commands) {
            this(title, List.of(commands));
        }
    }

    /** The first word of each command that the page names. */
    public List<String> commands() {
        return Stream.concat(
                        mainJob.stream().map(Entry::usage), tasks.stream().flatMap(task -> task.commands().stream()))
                .map(usage -> usage.split(" ", -1)[0])
                .distinct()
                .toList();
    }

    /** Formats the page. */
    public List<String> lines(String program, String description) {
        int column =
                Stream.concat(mainJob.stream().map(Entry::usage), tasks.stream().map(Task::title))
                        .mapToInt(String::length)
                        .max()
                        .orElse(0);
        String row = "  %-" + column + "s  ";
        List<String> lines = new ArrayList<>();
        lines.add("Usage: " + program + " COMMAND [OPTIONS]");
        lines.add(description);
        lines.add("");
        mainJob.forEach(entry -> lines.add(row.formatted(entry.usage()) + entry.summary()));
        lines.add("");
        tasks.forEach(task -> lines.addAll(list(row.formatted(task.title()), task.commands())));
        lines.add("");
        lines.add("COMMAND --help explains one; --help-all lists all, and the exit codes. Examples:");
        examples.forEach(example -> lines.add("  " + example));
        return lines;
    }

    private static List<String> list(String title, List<String> commands) {
        List<String> lines = new ArrayList<>();
        String line = title + commands.getFirst();
        for (String command : commands.subList(1, commands.size())) {
            if (line.length() + command.length() + ", ,".length() > WIDTH) {
                lines.add(line + ",");
                line = " ".repeat(title.length()) + command;
            } else {
                line += ", " + command;
            }
        }
        lines.add(line);
        return lines;
    }
}
