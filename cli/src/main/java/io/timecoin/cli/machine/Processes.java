package io.timecoin.cli.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds processes again, and never another one that got the same pid. The clock may be set meanwhile. */
public final class Processes {
    private static final Path PROC = Path.of("/proc");
    private static final Path BOOT_ID = PROC.resolve("sys/kernel/random/boot_id");

    /** Times of a start that are told twice may differ by so much: they are computed from the time of the boot. */
    private static final Duration START_TOLERANCE = Duration.ofSeconds(2);

    private Processes() {}

    /** What is written down of a process that was just started, or is taken up. */
    public static ProcessRecord record(ProcessHandle handle, String revision, int crashes) {
        Instant now = Instant.now();
        Instant told = handle.info().startInstant().orElse(now);
        return new ProcessRecord(
                handle.pid(),
                told.isBefore(now) ? told : now,
                revision,
                crashes,
                null,
                birth(handle).orElse(null));
    }

    /**
     * The process of a record, if it still runs.
     *
     * @param folder in which it was started
     */
    public static Optional<ProcessHandle> find(ProcessRecord record, Path folder) {
        return ProcessHandle.of(record.pid())
                .filter(handle -> isSame(handle, record, folder))
                .filter(Processes::runs);
    }

    public static boolean isRunning(long pid) {
        return ProcessHandle.of(pid).filter(Processes::runs).isPresent();
    }

    /** The process of this user that has these words in its command line. */
    public static Optional<ProcessHandle> findByCommandLine(String words) {
        return havingInCommandLine(words + " ").findFirst();
    }

    /** Processes of this user that were started with files of a folder. */
    public static List<ProcessHandle> runningFrom(Path folder) {
        return havingInCommandLine(folder + "/").toList();
    }

    private static Stream<ProcessHandle> havingInCommandLine(String text) {
        return ProcessHandle.allProcesses()
                .filter(handle -> (handle.info().commandLine().orElse("") + " ").contains(text))
                .filter(Processes::runs);
    }

    private static boolean isSame(ProcessHandle handle, ProcessRecord record, Path folder) {
        return record.birth() == null
                ? startedAt(handle, record.startedAt()) || worksIn(handle, folder)
                : birth(handle).filter(record.birth()::equals).isPresent();
    }

    private static boolean startedAt(ProcessHandle handle, Instant time) {
        return handle.info()
                .startInstant()
                .map(start -> Duration.between(start, time).abs())
                .filter(difference -> difference.compareTo(START_TOLERANCE) <= 0)
                .isPresent();
    }

    private static boolean worksIn(ProcessHandle handle, Path folder) {
        try {
            return Files.isSameFile(proc(handle).resolve("cwd"), folder);
        } catch (IOException unknown) {
            return false;
        }
    }

    /** The boot and the tick after it in which a process started, where the system has a /proc. */
    private static Optional<String> birth(ProcessHandle handle) {
        return stat(handle)
                .flatMap(stat ->
                        StateFiles.readText(BOOT_ID)
                                .map(boot -> boot.strip() + " " + stat.startTicks()));
    }

    /** A process that ended, but whose parent never asked for its result, still has a pid. */
    private static boolean runs(ProcessHandle handle) {
        return handle.isAlive() && stat(handle).filter(ProcessStat::hasExited).isEmpty();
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
