package io.timecoin.wallet;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Keeps other processes from a wallet. It locks a separate file, because each change replaces the wallet file itself.
 *
 * @param channel holds the lock; empty in a read-only folder without a readable lock file
 * @param allowsWriting whether the lock is exclusive
 */
record WalletLock(Optional<FileChannel> channel, boolean allowsWriting) implements AutoCloseable {
    /**
     * Locks a wallet. In a folder that cannot be written, such as a read-only mount, the lock allows reading only.
     *
     * @throws WalletException if another program holds the lock
     */
    static WalletLock acquire(Path wallet) throws WalletException, IOException {
        Path beside = wallet.resolveSibling(wallet.getFileName() + ".lock");
        boolean missing = Files.notExists(beside);
        FileChannel channel;
        try {
            channel = FileChannel.open(beside, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (FileSystemException e) {
            if (Files.isWritable(SafeFile.folderOf(wallet))) {
                throw e;
            }
            return forReading(wallet, beside);
        }
        if (missing && Files.exists(wallet)) {
            // A lock file left behind by root must not lock out the wallet's owner.
            SafeFile.copyAccess(wallet, beside);
            beside.toFile().setWritable(true);
        }
        return take(wallet, channel, true);
    }

    /** The same folder may be writable through another mount, where a program may be changing the wallet. */
    private static WalletLock forReading(Path wallet, Path beside) throws WalletException, IOException {
        return Files.isReadable(beside)
                ? take(wallet, FileChannel.open(beside, StandardOpenOption.READ), false)
                : new WalletLock(Optional.empty(), false);
    }

    private static WalletLock take(Path wallet, FileChannel channel, boolean exclusive)
            throws WalletException, IOException {
        boolean taken;
        try {
            taken = channel.tryLock(0, Long.MAX_VALUE, !exclusive) != null;
        } catch (OverlappingFileLockException e) {
            taken = false;
        }
        if (!taken) {
            channel.close();
            throw new WalletException(
                    WalletException.Reason.IN_USE,
                    "another program has " + wallet + " open: wait for it to finish, or stop it");
        }
        return new WalletLock(Optional.of(channel), exclusive);
    }

    @Override
    public void close() throws IOException {
        if (channel.isPresent()) {
            channel.get().close();
        }
    }
}
