package io.timecoin.timecli.option;

import io.timecoin.cli.context.CliContext;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Reports what a command is doing, every few seconds if that has changed. A quick command reports nothing. */
public final class ProgressReporter implements Consumer<String> {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Consumer<String> out;
    private final InstantSource clock;
    private Instant next;
    private String last = "";

    public ProgressReporter(CliContext context) {
        this(context.terminal()::printErr, context.clock());
    }

    ProgressReporter(Consumer<String> out, InstantSource clock) {
        this.out = out;
        this.clock = clock;
        this.next = clock.instant().plus(INTERVAL);
    }

    @Override
    public void accept(String line) {
        Instant now = clock.instant();
        if (!now.isBefore(next) && !line.equals(last)) {
            last = line;
            out.accept(line);
            next = now.plus(INTERVAL);
        }
    }
}
