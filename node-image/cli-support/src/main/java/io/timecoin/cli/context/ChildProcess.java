package io.timecoin.cli.context;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Starts processes that never outlive this one, even if it is killed with SIGKILL. */
public final class ChildProcess {
    /**
     * The shell execs the program, and leaves a watcher that reads the pipe from this process. The kernel closes the
     * pipe when this process exits, and the watcher then kills the program.
     */
    private static final String WATCHED =
            """
            exec 3<&0
            { read -r _ <&3; kill -KILL $$; } >/dev/null 2>&1 &
            exec "$@" 3<&- </dev/null
            """;

    private ChildProcess() {}

    /**
     * Starts the builder's command without input. Ask it to exit with {@code toHandle().destroy()}: {@link
     * Process#destroy} also closes the pipe, and so kills it.
     */
    public static Process start(ProcessBuilder builder) throws IOException {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", WATCHED, "sh"));
        command.addAll(builder.command());
        return builder.command(command).redirectInput(ProcessBuilder.Redirect.PIPE).start();
    }
}
