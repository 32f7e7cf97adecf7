package io.timecoin.cli;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Breaks the lines of a message between words. A word or a {@link PrintedCommand} that is longer than a line stays
 * whole, so that it can be pasted. A broken line keeps its last space, and continues with a deeper indent.
 */
public final class WordWrap {
    private static final String INDENT = "  ";

    private WordWrap() {}

    /** Returns the message with lines of at most this many characters. */
    public static String wrap(String message, int width) {
        return Stream.of(message.split("\n", -1))
                .map(line -> line.length() <= width ? line : wrapLine(line, width))
                .collect(Collectors.joining("\n"));
    }

    /** Undoes {@link #wrap}. */
    public static String unwrap(String wrapped) {
        return wrapped.replaceAll(" \n {2,}", " ");
    }

    private static String wrapLine(String line, int width) {
        List<PrintedCommand> commands = PrintedCommand.in(line);
        int margin = line.length() - line.stripLeading().length();
        String indent = " ".repeat(margin) + INDENT;
        StringBuilder wrapped = new StringBuilder(line.substring(0, margin));
        int column = margin;
        int start = margin;
        for (int end = margin + 1; end <= line.length(); end++) {
            if (end == line.length() || canBreakBefore(line, end, commands)) {
                if (start > margin && column + end - start > width) {
                    wrapped.append('\n').append(indent);
                    column = indent.length();
                }
                wrapped.append(line, start, end);
                column += end - start;
                start = end;
            }
        }
        return wrapped.toString();
    }

    private static boolean canBreakBefore(String line, int index, List<PrintedCommand> commands) {
        return line.charAt(index - 1) == ' '
                && line.charAt(index) != ' '
                && commands.stream().noneMatch(one -> one.start() < index && index < one.end());
    }
}
