package io.timecoin.cli.context;

/**
 * Holds fields of Linux's {@code /proc/PID/stat}; see proc_pid_stat(5).
 *
 * @param state the state of the main thread
 * @param isExiting whether the main thread has begun to exit, or has exited
 * @param startTicks clock ticks between the boot and the start of the process
 */
record ProcessStat(String state, boolean isExiting, int threads, long startTicks) {
    private static final String ZOMBIE = "Z";
    private static final String DEAD = "X";

    /** The kernel's flag {@code PF_EXITING}. */
    private static final long EXITING = 0x4;

    /** Indexes after the program's name, which may contain spaces and parentheses. */
    private static final int STATE = 0;

    private static final int FLAGS = 6;
    private static final int THREADS = 17;
    private static final int START_TICKS = 19;

    /**
     * @throws IllegalArgumentException if the line lacks a field, or has no number in one
     */
    static ProcessStat parse(String line) {
        String[] fields = line.substring(line.lastIndexOf(')') + 1).stripLeading().split(" ", -1);
        if (fields.length <= START_TICKS) {
            throw new IllegalArgumentException("the status of a process has too few fields: " + line);
        }
        return new ProcessStat(
                fields[STATE],
                (Long.parseLong(fields[FLAGS]) & EXITING) != 0,
                Integer.parseInt(fields[THREADS]),
                Long.parseLong(fields[START_TICKS]));
    }

    /**
     * The main thread may be a zombie while other threads still hold the process's ports and file locks. While it is
     * reaped, a process is dead and then has no threads.
     */
    boolean hasExited() {
        return (state.equals(ZOMBIE) && threads == 1) || state.equals(DEAD) || threads == 0;
    }
}
