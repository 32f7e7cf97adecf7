package io.timecoin.bench.wan;

/**
 * What became of the packets that entered a {@link Wan}.
 *
 * @param lost dropped at random, or because too many bytes were in flight
 * @param lostInOutages dropped during an outage, and not counted in {@code lost}
 */
public record PacketCounts(long delivered, long lost, long lostInOutages) {
    /** Describes the counts as a sentence fragment. */
    public String summary() {
        return "%d packets delivered, %d lost, and %d more in outages".formatted(delivered, lost, lostInOutages);
    }
}
