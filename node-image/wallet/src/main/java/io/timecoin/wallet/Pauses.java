package io.timecoin.wallet;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** The waits of a merge, during which other programs may use the wallet if its owner has allowed that. */
final class Pauses {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(50);

    private final WalletFile file;
    private final Pace pace;
    private final Consumer<String> progress;
    private boolean shares;
    private Optional<Duration> longestWait = Optional.empty();
    private boolean hasShared;

    /** A wait that neither reads nor changes the wallet. */
    interface Wait {
        void run() throws NodeException, InterruptedException;
    }

    Pauses(WalletFile file, Pace pace, Consumer<String> progress) {
        this.file = file;
        this.pace = pace;
        this.progress = progress;
    }

    /**
     * @param longestWait for the file after a pause; empty for no limit
     */
    void share(Optional<Duration> longestWait) {
        this.shares = true;
        this.longestWait = longestWait;
    }

    boolean shares() {
        return shares;
    }

    /** Whether another program may have spent coins that were listed before. */
    boolean hasShared() {
        return hasShared;
    }

    /**
     * Waits, and then holds the wallet with its current content. After an exception, the wallet cannot be changed.
     *
     * @throws WalletException if the file stays in use for too long, or has been replaced
     */
    void during(Wait wait) throws WalletException, NodeException, InterruptedException, IOException {
        if (!shares) {
            wait.run();
            return;
        }
        hasShared = true;
        file.release();
        wait.run();
        reacquire();
    }

    private void reacquire() throws WalletException, InterruptedException, IOException {
        Instant deadline = longestWait.map(pace.now()::plus).orElse(Instant.MAX);
        while (true) {
            try {
                file.reacquire();
                return;
            } catch (WalletException e) {
                if (e.reason() != WalletException.Reason.IN_USE || !pace.now().isBefore(deadline)) {
                    throw e;
                }
            }
            progress.accept("waiting for another program that has the wallet open");
            pace.sleep(RETRY_INTERVAL);
        }
    }
}
