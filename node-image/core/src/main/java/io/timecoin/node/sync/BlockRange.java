package io.timecoin.node.sync;

/** An inclusive range of block heights. */
record BlockRange(long start, long end) {
    boolean contains(long height) {
        return start <= height && height <= end;
    }
}
