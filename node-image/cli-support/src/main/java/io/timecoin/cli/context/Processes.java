package io.timecoin.cli.context;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds recorded processes again, guarding against PID reuse and clock adjustments. */
public final class Processes {
    private static final Path PROC = Path.of("/proc");
    private static final Path BOOT_ID = PROC.resolve("sys/kernel/random/boot_id");

    /** Two readings of a start time can differ by this much, because they are computed from the boot time. */
    private static final Duration START_TOLERANCE = Duration.ofSeconds(2);

    private Processes() {}

    /** Creates the record of a process that was just started or is being adopted. */
    public static ProcessRecord record(ProcessHandle handle, String revision, int crashes) {
        Instant now = Instant.now();
        Instant told = handle.info().startInstant().orElse(now);
        return new ProcessRecord(
                handle.pid(), told.isBefore(now) ? told : now, revision, crashes, null, birth(handle).orElse(null));
    }

    /**
     * Returns the recorded process, if it still runs.
     *
     * @param folder the working directory that it was started in
     */
    public static Optional<ProcessHandle> find(ProcessRecord record, Path folder) {
        return ProcessHandle.of(record.pid())
                .filter(handle -> isSame(handle, record, folder))
                .filter(Processes::isAlive);
    }

    public static boolean isRunning(long pid) {
        return ProcessHandle.of(pid).filter(Processes::isAlive).isPresent();
    }

    /** Finds a process of this user whose command line contains this text. */
    public static Optional<ProcessHandle> findByCommandLine(String words) {
        return havingInCommandLine(words + " ").findFirst();
    }

    /** Finds this user's processes whose command line names a file in the folder. */
    public static List<ProcessHandle> runningFrom(Path folder) {
        return havingInCommandLine(folder + "/").toList();
    }

    /** Finds the running processes whose command line contains this text anywhere. */
    public static Stream<ProcessHandle> havingInCommandLine(String text) {
        return ProcessHandle.allProcesses()
                .filter(handle -> (handle.info().commandLine().orElse("") + " ").contains(text))
                .filter(Processes::isAlive);
    }

    /** False for a process in another container, where the same path is another file. */
    public static boolean seesSameFiles(ProcessHandle handle) {
        try {
            return !Files.exists(PROC) || Files.isSameFile(proc(handle).resolve("root"), Path.of("/"));
        } catch (IOException goneOrOfAnotherUser) {
            return false;
        }
    }

    private static boolean isSame(ProcessHandle handle, ProcessRecord record, Path folder) {
        return record.birth() == null
                ? startedAt(handle, record.startedAt()) || hasWorkingDirectory(handle, folder) || isExiting(handle)
                : birth(handle).filter(record.birth()::equals).isPresent();
    }

    private static boolean startedAt(ProcessHandle handle, Instant time) {
        return handle.info()
                .startInstant()
                .map(start -> Duration.between(start, time).abs())
                .filter(difference -> difference.compareTo(START_TOLERANCE) <= 0)
                .isPresent();
    }

    private static boolean hasWorkingDirectory(ProcessHandle handle, Path folder) {
        try {
            return Files.isSameFile(proc(handle).resolve("cwd"), folder);
        } catch (IOException unknown) {
            return false;
        }
    }

    /**
     * An exiting process has lost its working directory, but may still hold ports and locks, so it counts as the
     * recorded one.
     */
    private static boolean isExiting(ProcessHandle handle) {
        return stat(handle).filter(ProcessStat::isExiting).isPresent();
    }

    /** Returns the boot ID and the process's start tick, if the system has /proc. */
    private static Optional<String> birth(ProcessHandle handle) {
        return stat(handle)
                .flatMap(stat -> StateFiles.readText(BOOT_ID).map(boot -> boot.strip() + " " + stat.startTicks()));
    }

    /** Whether the process is alive and not a zombie. */
    private static boolean isAlive(ProcessHandle handle) {
        // In this order: a process that was just reaped has no stat, like one on a system without
        // /proc.
        return stat(handle).filter(ProcessStat::hasExited).isEmpty() && handle.isAlive();
    }

    private static Optional<ProcessStat> stat(ProcessHandle handle) {
        try {
            return Optional.of(ProcessStat.parse(Files.readString(proc(handle).resolve("stat"))));
        } catch (IOException goneOrNoProc) {
            return Optional.empty();
        }
    }

    private static Path proc(ProcessHandle handle) {
        return PROC.resolve(Long.toString(handle.pid()));
    }
}
