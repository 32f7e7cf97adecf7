package io.timecoin.timenet.local.state;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.Processes;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.cli.context.StateLock;
import io.timecoin.timenet.local.process.ProcessStep;
import io.timecoin.timenet.state.NodeFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Deletes masternode data, unless any process holds its data lock. */
public final class DataDeletion {
    private DataDeletion() {}

    /**
     * Deletes a folder.
     *
     * @param masternodes the masternodes whose data is in the folder
     * @throws CommandException if a process uses the data; nothing is deleted then
     */
    public static void delete(Path folder, List<NodeFolder> masternodes) {
        tryDelete(folder, masternodes)
                .ifPresent(user -> {
                    throw CommandException.failed(user + "; nothing was removed. Stop it, then try again");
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
                        return Optional.of(describeHolder(masternode));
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
        boolean isUsed = holderPid(masternode).filter(Processes::isRunning).isPresent();
        return StateLock.acquire(masternode.dataLock(), isUsed ? Duration.ZERO : ProcessStep.GRACE);
    }

    /** Returns the PID that the node wrote into its lock file. */
    private static Optional<Long> holderPid(NodeFolder masternode) {
        return StateFiles.readText(masternode.dataLock())
                .map(String::strip)
                .filter(text -> text.matches("[0-9]{1,10}"))
                .map(Long::valueOf);
    }

    private static String describeHolder(NodeFolder masternode) {
        return holderPid(masternode).map(pid -> "process " + pid).orElse("a process")
                + " is using "
                + masternode.data();
    }
}
