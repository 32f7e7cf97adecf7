package io.timecoin.timenet.output;

import io.timecoin.cli.Terminal;

/** A progress line that is redrawn on a terminal, and printed once per change otherwise. */
public final class Progress {
    private static final String CLEAR_LINE = "\r\u001b[K";

    /** Turns off line wrapping, because a wrapped line cannot be redrawn. */
    private static final String CUT = "\u001b[?7l";

    private static final String WRAP = "\u001b[?7h";

    private final Terminal terminal;
    private String shown = "";

    public Progress(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Shows the line if it has changed. */
    public void show(String line) {
        if (line.equals(shown)) {
            return;
        }
        shown = line;
        if (terminal.redraws()) {
            terminal.err().print(CLEAR_LINE + CUT + line + WRAP);
            terminal.err().flush();
        } else {
            terminal.say(line);
        }
    }

    /** Prints a permanent line. */
    public void keep(String line) {
        clear();
        terminal.say(line);
    }

    /** Erases the progress line. */
    public void clear() {
        if (terminal.redraws() && !shown.isEmpty()) {
            terminal.err().print(CLEAR_LINE);
            terminal.err().flush();
        }
        shown = "";
    }
}
