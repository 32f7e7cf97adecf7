package io.timecoin.node.rules;

import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.masternode.Motion;
import io.timecoin.node.step.BoundedMap;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Delays a change that this leader proposed without success, since each attempt costs a round. Other changes are not
 * delayed. The pause starts short, because a round also fails when a voter is merely slow, and doubles up to a limit.
 * The changes that are due take turns, so that no number of them keeps another one waiting.
 */
public final class ProposalBackoff {
    /** The first pause, in block intervals. */
    private static final int FIRST_BLOCKS = 4;

    /** Several motions for each of the most seats. A change whose turn is forgotten only gets an early one. */
    private static final int MAX_TURNS = 10 * Motion.MAX_SEATS;

    private record Pause(Duration length, Instant until) {}

    private final Duration first;
    private final Duration longest;
    private final Map<BlockTerms, Pause> pauses = new LinkedHashMap<>();

    /** When each change but an absence was last proposed. It outlasts the change, which may be wanted again. */
    private final Map<BlockTerms, Instant> turns = new BoundedMap<>(MAX_TURNS);

    /** Creates a backoff whose pauses grow up to {@code longest}. */
    public ProposalBackoff(Duration blockInterval, Duration longest) {
        this.first = blockInterval.multipliedBy(FIRST_BLOCKS);
        this.longest = longest;
    }

    /**
     * Returns those of the wanted changes that may be proposed now, in the order of their turns. New ones come first,
     * in the given order. Absences come last, because any stranger can cause a new one for every block.
     */
    public List<BlockTerms> due(List<BlockTerms> wanted, Instant now) {
        return wanted.stream()
                .filter(change -> allows(change, now))
                .sorted(Comparator.comparing(ProposalBackoff::isAbsence).thenComparing(this::lastTurn))
                .toList();
    }

    private Instant lastTurn(BlockTerms change) {
        return turns.getOrDefault(change, Instant.MIN);
    }

    private static boolean isAbsence(BlockTerms change) {
        return change.motion().filter(motion -> motion.kind() == Motion.Kind.ABSENT).isPresent();
    }

    /** Whether the change may be proposed now. */
    boolean allows(BlockTerms change, Instant now) {
        Pause pause = pauses.get(change);
        return pause == null || !now.isBefore(pause.until());
    }

    /** Ends the change's turn and starts its pause. It counts as rejected until it is {@link #carried}. */
    public void proposed(BlockTerms change, Instant now) {
        if (!isAbsence(change)) {
            turns.remove(change);
            turns.put(change, now);
        }
        pause(change, now);
    }

    private void pause(BlockTerms change, Instant now) {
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
