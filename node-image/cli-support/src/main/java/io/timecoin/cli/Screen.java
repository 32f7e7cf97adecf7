package io.timecoin.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Draws a full-screen view in the terminal. The previous content is restored on close, and on Ctrl-C. */
public final class Screen implements AutoCloseable {
    /** Switches to the alternate screen, hides the cursor and disables line wrapping. */
    private static final String BEGIN = "\u001b[?1049h\u001b[?25l\u001b[?7l";

    private static final String END = "\u001b[?7h\u001b[?25h\u001b[?1049l";
    private static final String TOP = "\u001b[H";
    private static final String CLEAR_LINE = "\u001b[K";
    private static final String CLEAR_REST = "\u001b[J";

    private final PrintStream out;
    private final Thread interrupted = new Thread(this::restore);
    private boolean restored;

    /** Enters full-screen mode; the terminal must support redrawing. */
    public Screen(Terminal terminal) {
        out = terminal.out();
        Runtime.getRuntime().addShutdownHook(interrupted);
        write(BEGIN);
    }

    /** A terminal's size in characters. */
    public record Size(int rows, int columns) {
        /** The fallback if the size is unknown. */
        static final Size DEFAULT = new Size(24, 80);

        /** Parses the output of {@code stty size}; some terminals report no size. */
        static Optional<Size> parse(String text) {
            if (!text.strip().matches("[1-9][0-9]{0,4} [1-9][0-9]{0,4}")) {
                return Optional.empty();
            }
            String[] numbers = text.strip().split(" ", -1);
            return Optional.of(new Size(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1])));
        }
    }

    /** Returns the current size of this process's terminal, which can be resized at any time. */
    public static Size size() {
        ProcessBuilder stty =
                new ProcessBuilder("stty", "size")
                        .redirectInput(ProcessBuilder.Redirect.INHERIT)
                        .redirectError(ProcessBuilder.Redirect.DISCARD);
        return measure(stty, Process::getInputStream).orElse(Size.DEFAULT);
    }

    /**
     * Returns the width of standard output (1) or standard error (2); empty unless it is a terminal that knows its
     * size.
     */
    static Optional<Integer> columnsOf(int descriptor) {
        // The stream that is measured is inherited, so the answer comes through the other one.
        ProcessBuilder stty =
                new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        "test -t %1$d && stty size <&%1$d >&%2$d 2>/dev/null".formatted(descriptor, 3 - descriptor));
        Optional<Size> size =
                descriptor == 1
                        ? measure(stty.redirectOutput(ProcessBuilder.Redirect.INHERIT), Process::getErrorStream)
                        : measure(stty.redirectError(ProcessBuilder.Redirect.INHERIT), Process::getInputStream);
        return size.map(Size::columns);
    }

    private static Optional<Size> measure(ProcessBuilder stty, Function<Process, InputStream> answer) {
        try (InputStream printed = answer.apply(stty.start())) {
            return Size.parse(new String(printed.readAllBytes(), StandardCharsets.US_ASCII));
        } catch (IOException withoutStty) {
            return Optional.empty();
        }
    }

    /** Replaces the screen's content with these lines; there must be at least one. */
    public void draw(List<String> lines) {
        // Clear before writing: clearing after the last column would erase its character.
        String above =
                lines.stream()
                        .limit(lines.size() - 1L)
                        .map(line -> CLEAR_LINE + line + "\r\n")
                        .collect(Collectors.joining());
        write(TOP + above + CLEAR_REST + lines.getLast());
    }

    private synchronized void write(String text) {
        if (!restored) {
            out.print(text);
            out.flush();
        }
    }

    private synchronized void restore() {
        write(END);
        restored = true;
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(interrupted);
        restore();
    }
}
