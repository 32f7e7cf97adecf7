package io.timecoin.node.log;

import io.timecoin.node.crypto.Bytes;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * Writes log lines from a thread of its own, so that a reader that stalls cannot stall the event loop. Each call of
 * {@link #write(byte[], int, int)} is one line. A full queue drops its oldest lines, so the last ones before an exit
 * are kept.
 */
final class QueuedOutput extends OutputStream {
    /** About 6,000 lines, or three hours of 2 s blocks. */
    static final int MAX_QUEUED_BYTES = 1 << 20;

    private final PrintStream target;
    private final LongFunction<byte[]> gapNotice;

    // All guarded by this.
    private final ArrayDeque<byte[]> lines = new ArrayDeque<>();
    private long queuedBytes;
    private long dropped;
    private long reportedAsDropped;
    private boolean isWriting;
    private boolean isClosed;

    private QueuedOutput(PrintStream target, LongFunction<byte[]> gapNotice) {
        this.target = target;
        this.gapNotice = gapNotice;
    }

    /**
     * @param gapNotice encodes the line that stands in the place of this many dropped ones
     */
    static QueuedOutput start(PrintStream target, LongFunction<byte[]> gapNotice) {
        QueuedOutput output = new QueuedOutput(target, gapNotice);
        Thread.ofPlatform().name("log").daemon().start(output::writeAll);
        return output;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        lines.addLast(Arrays.copyOfRange(bytes, offset, offset + length));
        queuedBytes += length;
        while (queuedBytes > MAX_QUEUED_BYTES && lines.size() > 1) {
            queuedBytes -= lines.removeFirst().length;
            dropped++;
        }
        notifyAll();
    }

    /** Counts the lines that were dropped since the start. */
    synchronized long dropped() {
        return dropped;
    }

    /** Waits until all lines are written; false if the time ran out first. */
    synchronized boolean awaitWritten(Duration limit) throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        while (isWriting || !lines.isEmpty()) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }

    /** Ends the thread once it has written the queued lines. */
    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
    }

    /**
     * @param after how many lines were dropped just before it
     */
    private record Line(Bytes text, long after) {}

    private void writeAll() {
        try {
            for (Optional<Line> line = next(); line.isPresent(); line = next()) {
                if (line.get().after() > 0) {
                    target.writeBytes(gapNotice.apply(line.get().after()));
                }
                target.writeBytes(line.get().text().toArray());
                target.flush();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized Optional<Line> next() throws InterruptedException {
        isWriting = false;
        notifyAll();
        while (lines.isEmpty()) {
            if (isClosed) {
                return Optional.empty();
            }
            wait();
        }
        byte[] text = lines.removeFirst();
        Line line = new Line(Bytes.of(text), dropped - reportedAsDropped);
        queuedBytes -= text.length;
        reportedAsDropped = dropped;
        isWriting = true;
        return Optional.of(line);
    }
}
