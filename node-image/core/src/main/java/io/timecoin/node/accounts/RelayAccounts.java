package io.timecoin.node.accounts;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.step.BoundedMap;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import io.timecoin.node.wire.ExtensionMessage;
import io.timecoin.node.wire.MasternodeMessage;
import io.timecoin.node.wire.MemberNotice;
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
 * <p>A message from anybody but its author may be a replay, so each sender has an account for each author. Votes and
 * other short messages have their own, so that no block or approval displaces them.
 */
public final class RelayAccounts {
    /** In heap: a full block in seven seconds, and a seventh of what a subscriber reads of this node. */
    static final long BYTES_PER_SECOND = 3L << 19;

    /** How far ahead of that rate an account may be: a full block. */
    static final Duration BURST = Duration.ofSeconds(8);

    /** What a sender may pass on of the long messages of all other authors, as a multiple of one account. */
    static final int FORWARDED = 3;

    /** What any long message costs a subscriber, which verifies its signature. */
    private static final long MIN_BYTES = 1024;

    /** The charge of a short message, of which an honest voter signs a few each second. */
    private static final long SHORT_BYTES = 8 * 1024;

    /** More than a node uses that relays for a third of the largest set. */
    private static final int ACCOUNTS = 8_192;

    /**
     * @param sender empty for the pool
     * @param author empty for all but the sender
     */
    private record Account(Optional<PublicKey> sender, Optional<PublicKey> author, boolean isShort) {}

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
        boolean isShort =
                message instanceof BlockVote
                        || message instanceof MasternodeMessage
                        || message instanceof MemberNotice
                        || message instanceof ExtensionMessage.ExtraBlockRequest;
        long bytes = isShort ? SHORT_BYTES : Math.max(MIN_BYTES, Footprint.of(message));
        Account ofAuthor = new Account(sender, Optional.of(author), isShort);
        Account ofOthers = new Account(sender, Optional.empty(), isShort);
        boolean isForwarded = !isShort && !sender.equals(Optional.of(author));
        if (isFull(ofAuthor, now) || (isForwarded && isFull(ofOthers, now))) {
            return false;
        }
        charge(ofAuthor, bytes, now);
        if (isForwarded) {
            charge(ofOthers, bytes / FORWARDED, now);
        }
        return true;
    }

    private boolean isFull(Account account, Instant now) {
        return debtOf(account, now).compareTo(BURST) >= 0;
    }

    private void charge(Account account, long bytes, Instant now) {
        debts.put(
                account,
                new Debt(now, debtOf(account, now).plusNanos(Duration.ofSeconds(bytes).toNanos() / BYTES_PER_SECOND)));
    }

    private Duration debtOf(Account account, Instant now) {
        Debt last = debts.get(account);
        return last == null ? Duration.ZERO : last.leftAt(now);
    }
}
