package io.timecoin.node.finality.api;

/**
 * Where a voter stands on closing its set, as far as its locks decide that.
 *
 * @param isAble whether it knows all that it has approved, and a block can hold that. Otherwise it opposes every
 *     closing block
 * @param supportsSettle whether it votes for a block that settles
 * @param wantsSettle whether it also proposes one
 */
public record ClosingStance(boolean isAble, boolean supportsSettle, boolean wantsSettle) {}
