package io.timecoin.docs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A command on a Markdown page: the text after a {@code $ } prompt in a code block, and its documented output.
 *
 * @param text the command as typed; a trailing backslash continues it on the next line
 * @param output the lines up to the next prompt or the end of the block; empty if the page shows none
 * @param line its line number in the page, starting at 1
 */
public record PageCommand(String text, String output, int line) {
    private static final String PROMPT = "$ ";
    private static final String INDENT = "    ";
    private static final Pattern FENCE = Pattern.compile("\\s*(```|~~~).*");

    /** Replaces each line outside code blocks, which preserves line numbers. */
    private static final String PROSE = "\0";

    /** The placeholder for output that varies between runs. */
    private static final String ANYTHING = "…";

    /** Returns a page's commands in order. */
    public static List<PageCommand> of(Path page) throws IOException {
        List<PageCommand> commands = new ArrayList<>();
        List<String> lines = code(Files.readAllLines(page));
        for (int from = 0; from < lines.size(); from++) {
            if (lines.get(from).startsWith(PROMPT)) {
                int output = from + 1;
                while (lines.get(output - 1).endsWith("\\")) {
                    output++;
                }
                int end = output;
                while (end < lines.size() && isOutput(lines.get(end))) {
                    end++;
                }
                commands.add(
                        new PageCommand(
                                text(lines.subList(from, output)).substring(PROMPT.length()),
                                text(lines.subList(output, end)),
                                from + 1));
            }
        }
        return commands;
    }

    private static List<String> code(List<String> page) {
        List<String> code = new ArrayList<>();
        boolean fenced = false;
        for (String line : page) {
            if (FENCE.matcher(line).matches()) {
                fenced = !fenced;
                code.add(PROSE);
            } else if (fenced || line.isBlank()) {
                code.add(line);
            } else {
                code.add(line.startsWith(INDENT) ? line.substring(INDENT.length()) : PROSE);
            }
        }
        return code;
    }

    private static boolean isOutput(String line) {
        return !line.startsWith(PROMPT) && !line.equals(PROSE);
    }

    private static String text(List<String> lines) {
        return String.join("\n", lines).strip();
    }

    /** Returns this command with a placeholder, such as {@code DATA}, replaced by a value. */
    public PageCommand with(String word, String value) {
        return new PageCommand(text.replace(word, value), output.replace(word, value), line);
    }

    /**
     * Runs the command in bash and waits for it to exit.
     *
     * @return standard output and standard error, without the trailing newline
     */
    public String run(Path folder) throws IOException, InterruptedException {
        Process shell =
                new ProcessBuilder("bash", "-c", text).directory(folder.toFile()).redirectErrorStream(true).start();
        shell.getOutputStream().close();
        String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        shell.waitFor();
        return printed;
    }

    /** A pattern for the documented output, in which {@code …} matches anything. */
    public Pattern expected() {
        return Pattern.compile(
                Arrays.stream(output.split(ANYTHING, -1)).map(Pattern::quote).collect(Collectors.joining(".*")),
                Pattern.DOTALL);
    }
}
