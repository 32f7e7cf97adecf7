package io.timecoin.node.sync;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import java.util.List;
import java.util.stream.IntStream;

/** An inclusive range of block heights. */
record BlockRange(long start, long end) {
    boolean contains(long height) {
        return start <= height && height <= end;
    }

    /** Whether these are one or more blocks from the start on, in order and without a gap. */
    boolean beginsWith(List<CertifiedBlock> blocks) {
        return !blocks.isEmpty()
                && IntStream.range(0, blocks.size()).allMatch(i -> blocks.get(i).height() == start + i);
    }
}
