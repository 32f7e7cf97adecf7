package io.timecoin.node.app.runtime;

import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.step.Cadence;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Polls the files that may change while the node runs, so that a change needs no restart. */
final class FileWatcher {
    /** Fast enough for manual edits, and short compared with the minute that a kubelet may take to update a volume. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Cadence cadence = new Cadence(System.currentTimeMillis(), INTERVAL);
    private final CloseStack open;

    /** A file whose contents are loaded again when they change. */
    interface Source<T> {
        Optional<T> readIfChanged() throws ConfigException;
    }

    /**
     * @param open polling ends when it is closed
     */
    FileWatcher(CloseStack open) {
        this.open = open;
    }

    /**
     * Passes on each new version of a file. An invalid version is logged once, and the previous one stays in use.
     *
     * @param name names the file in the warning
     */
    <T> void watch(String name, Logger log, Source<T> file, Consumer<T> changed) {
        AtomicReference<String> logged = new AtomicReference<>("");
        poll(
                name,
                () -> {
                    try {
                        file.readIfChanged().ifPresent(changed);
                        logged.set("");
                    } catch (ConfigException e) {
                        String problem = String.valueOf(e.getMessage());
                        if (!problem.equals(logged.getAndSet(problem))) {
                            log.warn("cannot load the {} file; keeping its previous contents: {}", name, problem);
                        }
                    }
                });
    }

    /**
     * Reports whether a file exists before it returns, and then each change. A file that cannot be checked counts as
     * existing.
     */
    void watchExistence(Path file, Consumer<Boolean> changed) {
        AtomicBoolean exists = new AtomicBoolean(!Files.notExists(file));
        changed.accept(exists.get());
        poll(
                file.getFileName().toString(),
                () -> {
                    boolean now = !Files.notExists(file);
                    if (exists.getAndSet(now) != now) {
                        changed.accept(now);
                    }
                });
    }

    /** Runs a reload now and at each interval. It gets its own thread, so that a stuck volume delays no other file. */
    void poll(String name, Runnable reload) {
        open.onClose(Thread.ofVirtual().name(name + "-file").start(() -> repeat(reload))::interrupt);
    }

    private void repeat(Runnable reload) {
        try {
            while (true) {
                reload.run();
                Thread.sleep(cadence.untilNext(Instant.now()));
            }
        } catch (InterruptedException stopped) {
            // The node is shutting down.
        }
    }
}
