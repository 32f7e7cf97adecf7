package io.timecoin.timenet.local;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.machine.NodeFolder;
import io.timecoin.cli.machine.Processes;
import io.timecoin.cli.machine.StateFiles;
import io.timecoin.cli.machine.StateLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Deletes masternode data, unless any process holds its data lock. */
final class Deletion {
    private Deletion() {}

    /**
     * Deletes a folder.
     *
     * @param masternodes the masternodes whose data is in the folder
     * @throws CommandException if a process uses the data; nothing is deleted then
     */
    static void delete(Path folder, List<NodeFolder> masternodes) {
        tryDelete(folder, masternodes)
                .ifPresent(user -> {
                    throw CommandException.failed(
                            user + "; nothing was removed. Stop it, then try again");
                });
    }

    /**
     * Deletes a folder, unless a masternode's data in it is in use.
     *
     * @return a description of the process that uses it; empty if the folder was deleted
     */
    static Optional<String> tryDelete(Path folder, List<NodeFolder> masternodes) {
        List<StateLock> held = new ArrayList<>();
        try {
            for (NodeFolder masternode : masternodes) {
                if (Files.isDirectory(masternode.data())) {
                    Optional<StateLock> lock = lock(masternode);
                    if (lock.isEmpty()) {
                        return Optional.of(words(masternode));
                    }
                    held.add(lock.get());
                }
            }
            StateFiles.deleteTree(folder);
            return Optional.empty();
        } finally {
            held.forEach(StateLock::close);
        }
    }

    /** Waits briefly if the holder has exited, because its last threads release the lock a moment later. */
    private static Optional<StateLock> lock(NodeFolder masternode) {
        boolean isUsed = user(masternode).filter(Processes::isRunning).isPresent();
        return StateLock.take(masternode.dataLock(), isUsed ? Duration.ZERO : ProcessStep.GRACE);
    }

    /** Returns the PID that the node wrote into its lock file. */
    private static Optional<Long> user(NodeFolder masternode) {
        return StateFiles.readText(masternode.dataLock())
                .map(String::strip)
                .filter(text -> text.matches("[0-9]{1,10}"))
                .map(Long::valueOf);
    }

    private static String words(NodeFolder masternode) {
        return user(masternode).map(pid -> "process " + pid).orElse("a process")
                + " is using "
                + masternode.data();
    }
}
