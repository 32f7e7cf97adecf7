package io.timecoin.timenet.local.process;

import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Prints a log file, and optionally follows it. */
public record LogFile(Path file, PrintStream out) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final int CHUNK = 1 << 16;

    /** Prints the file. With {@code follow}, continues until the thread is interrupted or a write fails. */
    public void show(boolean follow) throws IOException, InterruptedException {
        long shown = showFrom(0);
        while (follow && !out.checkError()) {
            Thread.sleep(POLL_INTERVAL);
            boolean replaced = Files.size(file) < shown;
            shown = showFrom(replaced ? 0 : shown);
        }
    }

    /** Prints the file from a position, and returns the end position. */
    private long showFrom(long position) throws IOException {
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            log.seek(position);
            byte[] chunk = new byte[CHUNK];
            int read = log.read(chunk);
            while (read > 0) {
                out.write(chunk, 0, read);
                read = log.read(chunk);
            }
            out.flush();
            return log.getFilePointer();
        }
    }
}
