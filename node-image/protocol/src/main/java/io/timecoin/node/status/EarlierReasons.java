package io.timecoin.node.status;

import io.timecoin.node.status.NodeStatus.Payments;
import io.timecoin.node.status.NodeStatus.Readiness;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the sentences of nodes before 1.7.0, which send no reason codes. No other code reads a node's sentences.
 * Today's nodes keep these words, because operators of those releases read them.
 */
public final class EarlierReasons {
    private static final Pattern PROGRESS = Pattern.compile("(100|[0-9]{1,2}) % of ([^,]+).*");

    private EarlierReasons() {}

    /** Reads words such as {@code 35 % of the rebuild from the blocks, about 90 s left}; empty for any other wait. */
    public static Optional<StartStep> startStep(String words) {
        Matcher found = PROGRESS.matcher(words);
        return found.matches()
                ? Optional.of(new StartStep(found.group(2), Integer.parseInt(found.group(1))))
                : Optional.empty();
    }

    static Readiness.Code ofReadiness(boolean ready, String reason) {
        if (ready) {
            return Readiness.Code.READY;
        }
        return reason.contains(Readiness.CONFLICT) ? Readiness.Code.CONFLICT : Readiness.Code.OTHER;
    }

    static Payments.Code ofPayments(boolean approves, String reason) {
        if (approves) {
            return Payments.Code.APPROVES;
        }
        if (reason.equals(Payments.ABSTAINS)) {
            return Payments.Code.STORE_INCOMPLETE;
        }
        return reason.startsWith(Payments.BUSY) ? Payments.Code.MEMPOOL_FULL : Payments.Code.OTHER;
    }
}
