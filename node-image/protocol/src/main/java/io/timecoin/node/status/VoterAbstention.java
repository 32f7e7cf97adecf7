package io.timecoin.node.status;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Optional;

/**
 * Why a running voter does not count, and when it will again. The heights are those of the node's head.
 *
 * @param signsAt the height from which it signs blocks again; it does already if its head has reached that
 * @param countsAt the lowest height at which it can count again
 * @param needsClosingBlock whether it is mute: the block at that height, or a later one, must be a closing block, which
 *     needs a quorum of voters that count
 * @param awaitedSlot the slot whose block must come first, because a repair could not read how far the store had got.
 *     No extra block shortens that wait
 */
public record VoterAbstention(
        Cause cause, long signsAt, long countsAt, boolean needsClosingBlock, Optional<Instant> awaitedSlot) {
    /** What has happened to the voter's store. */
    public enum Cause {
        /** It lacks votes or locks that the key may have signed. */
        @JsonProperty("LostDisk")
        LOST_DISK,
        /** It looks whole, but its platform cannot tell whether it is current. Vouching for it ends the abstention. */
        @JsonProperty("UnverifiedDisk")
        UNVERIFIED_DISK,
        /** A resync, restore or import has replaced its blocks, and kept its votes and locks. */
        @JsonProperty("Repaired")
        REPAIRED,
        /** A cause that a later version has added. */
        @JsonEnumDefaultValue
        @JsonProperty("Other")
        OTHER
    }

    public VoterAbstention {
        cause = requireNonNullElse(cause, Cause.OTHER);
    }

    /** Creates an abstention that waits for no slot. */
    public VoterAbstention(Cause cause, long signsAt, long countsAt, boolean needsClosingBlock) {
        this(cause, signsAt, countsAt, needsClosingBlock, Optional.empty());
    }
}
