package io.timecoin.node.rules;

import io.timecoin.node.chain.BlockTerms;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Delays a change that this leader proposed without success, since each attempt costs a round. Other changes are not
 * delayed. The pause starts short, because a round also fails when a voter is merely slow, and doubles up to a limit.
 */
public final class ProposalBackoff {
    /** The first pause, in block intervals. */
    private static final int FIRST_BLOCKS = 4;

    private record Pause(Duration length, Instant until) {}

    private final Duration first;
    private final Duration longest;
    private final Map<BlockTerms, Pause> pauses = new LinkedHashMap<>();

    /** Creates a backoff whose pauses grow up to {@code longest}. */
    public ProposalBackoff(Duration blockInterval, Duration longest) {
        this.first = blockInterval.multipliedBy(FIRST_BLOCKS);
        this.longest = longest;
    }

    /** Whether the change may be proposed now. */
    public boolean allows(BlockTerms change, Instant now) {
        Pause pause = pauses.get(change);
        return pause == null || !now.isBefore(pause.until());
    }

    /** Starts a pause for the change, which counts as rejected until it is {@link #carried}. */
    public void proposed(BlockTerms change, Instant now) {
        Pause last = pauses.get(change);
        Duration doubled = last == null ? first : last.length().multipliedBy(2);
        Duration length = doubled.compareTo(longest) < 0 ? doubled : longest;
        pauses.values().removeIf(old -> old.until().plus(longest).isBefore(now));
        pauses.put(change, new Pause(length, now.plus(length)));
    }

    /** Clears the pause of a change that a block has committed. */
    public void carried(BlockTerms change) {
        pauses.remove(change);
    }
}
