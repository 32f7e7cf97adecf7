package io.timecoin.timenet.local.supervisor;

import io.timecoin.cli.Poller;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.local.process.SupervisorProcess;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a supervisor that has lost its lock, because a person or a cleaner of temporary files deleted the lock file or
 * the whole folder. Another supervisor could start beside it, and no command could find its masternodes.
 */
public final class FolderWatch {
    private static final Logger LOG = LoggerFactory.getLogger(FolderWatch.class);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** A recursive delete may reach the lock or the record before the other files. */
    private static final Duration DELETE_TIME = Duration.ofSeconds(2);

    private final NetworkFolder network;
    private final String program;
    private final Optional<Object> folder;
    private final Optional<Object> lock;
    private volatile boolean hasLostLock;

    /**
     * Creates the watch of a supervisor that has just taken its lock.
     *
     * @param program the ID of its build
     */
    public FolderWatch(NetworkFolder network, String program) throws IOException {
        this.network = network;
        this.program = program;
        folder = identity(network.path());
        lock = identity(network.supervisorLock());
    }

    /** Runs the supervisor until the lock is lost. Then kills the masternodes if their network is gone too. */
    public void guard(Runnable supervisor) {
        Thread reconciling = Thread.currentThread();
        Thread watching = Thread.ofVirtual().name("folder-watch").start(() -> interruptOnLoss(reconciling));
        try {
            supervisor.run();
        } finally {
            watching.interrupt();
        }
        if (!hasLostLock) {
            return;
        }
        Thread.interrupted();
        List<ProcessHandle> nodes = NodeProcesses.findAll(network);
        if (Poller.until(DELETE_TIME, this::isDeleted)) {
            NodeProcesses.killAll(nodes);
        } else {
            LOG.error("{} was deleted, so this supervisor exits; timenet up starts another", network.supervisorLock());
        }
    }

    private void interruptOnLoss(Thread reconciling) {
        try {
            int checksWithoutRecord = 0;
            while (!isReplaced(network.supervisorLock(), lock)) {
                checksWithoutRecord = lacksRecord() ? checksWithoutRecord + 1 : 0;
                // A new file would make a recursive delete fail that has just passed the record.
                if (checksWithoutRecord > DELETE_TIME.dividedBy(CHECK_INTERVAL)) {
                    restoreRecord();
                }
                Thread.sleep(CHECK_INTERVAL);
            }
            hasLostLock = true;
            // Repeated, because a library may clear the flag.
            while (true) {
                reconciling.interrupt();
                Thread.sleep(CHECK_INTERVAL);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean lacksRecord() {
        return network.supervisorProcess().toFile().length() == 0 && network.exists();
    }

    /** Commands find the supervisor by its record. */
    private void restoreRecord() {
        try {
            new SupervisorProcess(network).recordSelf(program);
        } catch (UncheckedIOException e) {
            LOG.debug("the supervisor's record cannot be written; trying again", e);
        }
    }

    private boolean isDeleted() {
        return Files.notExists(network.desiredFile()) || isReplaced(network.path(), folder);
    }

    /** Any other error, such as that of a network file system that is away, proves nothing. */
    private static boolean isReplaced(Path file, Optional<Object> known) {
        try {
            return !identity(file).equals(known);
        } catch (IOException e) {
            return e instanceof NoSuchFileException;
        }
    }

    /** The supervisor keeps both files open, so no new file can get their inode numbers. */
    private static Optional<Object> identity(Path file) throws IOException {
        return Optional.ofNullable(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
    }
}
