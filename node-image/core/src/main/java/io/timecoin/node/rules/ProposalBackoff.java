package io.timecoin.node.rules;

import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.masternode.Motion;
import io.timecoin.node.step.Backoff;
import io.timecoin.node.step.BoundedMap;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Delays a change that this leader proposed without success, since each attempt costs a round. Other changes are not
 * delayed. The pause starts short, because a round also fails when a voter is merely slow, and doubles up to a limit.
 * The changes that are due take turns, so that no number of them keeps another one waiting.
 */
public final class ProposalBackoff {
    /** The first pause, in blocks. */
    static final int FIRST_BLOCKS = 4;

    /** Several motions for each of the most seats. A change whose turn is forgotten only gets an early one. */
    private static final int MAX_TURNS = 10 * Motion.MAX_SEATS;

    private final Supplier<Duration> pace;
    private final Backoff<BlockTerms> pauses;

    /** When each change but an absence was last proposed. It outlasts the change, which may be wanted again. */
    private final Map<BlockTerms, Instant> turns = new BoundedMap<>(MAX_TURNS);

    /**
     * Creates a backoff whose pauses grow up to {@code longest}.
     *
     * @param pace returns the shortest time between two blocks, which a protocol upgrade can change
     */
    public ProposalBackoff(Supplier<Duration> pace, Duration longest) {
        this.pace = pace;
        this.pauses = new Backoff<>(longest);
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
        return pauses.allows(change, now);
    }

    /** Ends the change's turn and starts its pause. It counts as rejected until it is {@link #carried}. */
    public void proposed(BlockTerms change, Instant now) {
        if (!isAbsence(change)) {
            turns.remove(change);
            turns.put(change, now);
        }
        pauses.start(change, pace.get().multipliedBy(FIRST_BLOCKS), now);
    }

    /** Clears the pause of a change that a block has committed. */
    public void carried(BlockTerms change) {
        pauses.clear(change);
    }
}
