package io.timecoin.node.accounts;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.step.BoundedMap;
import io.timecoin.node.wire.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Limits what a node relays for one voter. Its subscribers charge all of it to this node, and its own votes wait behind
 * it on their connections, so a voter that signs without end must run out first. An honest voter resends what is left
 * out.
 *
 * <p>A message from anybody but its author may be a replay, so it is charged to a second account of that sender.
 */
public final class RelayAccounts {
    /** In heap: a full block every few seconds, and a seventh of what a subscriber reads of this node. */
    static final long BYTES_PER_SECOND = 3L << 20;

    /** How far ahead of that rate an account may be: two full blocks. */
    static final Duration BURST = Duration.ofSeconds(8);

    /** What any message costs a subscriber, which verifies its signature. */
    private static final long MIN_BYTES = 2 * 1024;

    /** Both accounts of each voter of several sets. */
    private static final int ACCOUNTS = 1_024;

    /**
     * @param sender empty for the pool
     */
    private record Account(Optional<PublicKey> sender, boolean isAuthor) {}

    private record Debt(Instant at, Duration amount) {
        /** A clock that was set back cancels it. */
        Duration leftAt(Instant now) {
            Duration left = amount.minus(Duration.between(at, now));
            return now.isBefore(at) || left.isNegative() ? Duration.ZERO : left;
        }
    }

    private final Map<Account, Debt> debts = new BoundedMap<>(ACCOUNTS);

    /**
     * Charges a verified message, and returns whether it may be relayed.
     *
     * @param sender the voter that has delivered it, or empty for any other peer
     */
    public boolean admit(Optional<PublicKey> sender, PublicKey author, Message message, Instant now) {
        Account account = new Account(sender, sender.filter(author::equals).isPresent());
        Debt last = debts.get(account);
        Duration debt = last == null ? Duration.ZERO : last.leftAt(now);
        if (debt.compareTo(BURST) >= 0) {
            return false;
        }
        long bytes = Math.max(MIN_BYTES, Footprint.of(message));
        debts.put(account, new Debt(now, debt.plusNanos(bytes * Duration.ofSeconds(1).toNanos() / BYTES_PER_SECOND)));
        return true;
    }
}
