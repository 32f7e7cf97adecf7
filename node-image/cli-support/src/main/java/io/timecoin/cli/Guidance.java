package io.timecoin.cli;

import io.timecoin.api.text.SecretMask;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What the running command adds to its messages: its last words after Ctrl-C, and the paths and options that its hints
 * need.
 */
public final class Guidance {
    private final ProgramPaths programs;

    // These are guarded by this, because a shutdown hook reads them.
    private Optional<Supplier<String>> notice = Optional.empty();
    private UnaryOperator<String> completion = UnaryOperator.identity();
    private Optional<Thread> runner = Optional.empty();
    private SecretMask secrets = SecretMask.BY_FORM;
    private boolean prompting;
    private boolean interrupted;

    /** Creates the guidance for a user who reaches the programs by these paths. */
    public Guidance(ProgramPaths programs) {
        this.programs = programs;
    }

    /** Begins a command on this thread, and forgets what an earlier one has set. */
    synchronized void reset() {
        runner = Optional.of(Thread.currentThread());
        notice = Optional.empty();
        completion = UnaryOperator.identity();
    }

    /**
     * Once the process is interrupted, this never returns to the command's thread: the notice that was printed must
     * stay true until the process has ended. Other threads may be shutdown hooks, for which the process waits.
     */
    void setNotice(Supplier<String> next) {
        synchronized (this) {
            if (!interrupted) {
                notice = Optional.of(next);
            }
            if (!interrupted || !runner.equals(Optional.of(Thread.currentThread()))) {
                return;
            }
        }
        while (true) {
            LockSupport.park(this);
        }
    }

    synchronized Optional<Supplier<String>> notice() {
        return notice;
    }

    /** Freezes the notice. */
    synchronized void interrupt() {
        interrupted = true;
    }

    synchronized boolean isInterrupted() {
        return interrupted;
    }

    synchronized void setCompletion(UnaryOperator<String> next) {
        completion = next;
    }

    String complete(String message) {
        return programs.apply(completion().apply(message));
    }

    private synchronized UnaryOperator<String> completion() {
        return completion;
    }

    synchronized void setSecrets(SecretMask next) {
        secrets = next;
    }

    synchronized SecretMask secrets() {
        return secrets;
    }

    synchronized void setPrompting(boolean now) {
        prompting = now;
    }

    synchronized boolean isPrompting() {
        return prompting;
    }
}
