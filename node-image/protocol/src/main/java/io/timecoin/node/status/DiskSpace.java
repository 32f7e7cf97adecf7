package io.timecoin.node.status;

import java.util.OptionalDouble;

/**
 * The space on the file system of a node's data directory.
 *
 * @param totalBytes the size of the file system; 0 if the node cannot read it
 * @param freeBytes what the node may still write
 * @param dataBytes the size of the data directory
 * @param bytesPerSecond how fast the file system has filled recently, through any writer; 0 if it has not, and empty
 *     until the node has observed it for long enough
 * @param secondsLeft the time until it is full at that rate; empty unless it is filling
 */
public record DiskSpace(
        long totalBytes, long freeBytes, long dataBytes, OptionalDouble bytesPerSecond, OptionalDouble secondsLeft) {
    /** Creates an instance whose time left follows from the rate. */
    public static DiskSpace of(long totalBytes, long freeBytes, long dataBytes, OptionalDouble bytesPerSecond) {
        double rate = bytesPerSecond.orElse(0);
        return new DiskSpace(
                totalBytes,
                freeBytes,
                dataBytes,
                bytesPerSecond,
                rate > 0 ? OptionalDouble.of(freeBytes / rate) : OptionalDouble.empty());
    }
}
