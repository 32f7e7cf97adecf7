package io.timecoin.node.shutdown;

import io.timecoin.node.wire.StopMessage;
import io.timecoin.node.wire.StopMessage.Goodbye;
import io.timecoin.node.wire.StopMessage.StopAnswer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The defects that can be planted in coordinated shutdown. */
enum ShutdownDefect {
    NONE,
    /** Grants a request while another grant is outstanding. */
    YES_TO_TWO,
    /** Grants a request right after starting, although it may have forgotten a grant. */
    YES_AFTER_START,
    /** Shuts down without a goodbye. */
    NO_GOODBYE,
    /** Shuts down on grants that have expired: neither its timer nor its clock ends a request. */
    STOPS_LATE;

    /** Returns the message that is sent instead, if any. */
    Optional<StopMessage> insteadOf(StopMessage message) {
        return switch (message) {
            case Goodbye _ when this == NO_GOODBYE -> Optional.empty();
            case StopAnswer answer when this == YES_TO_TWO ->
                    Optional.of(new StopAnswer(answer.number(), true, answer.stays(), answer.gone()));
            default -> Optional.of(message);
        };
    }

    /** Returns the time that the node reads instead. */
    Instant insteadOf(Instant now) {
        return this == STOPS_LATE ? Instant.EPOCH : now;
    }

    /** Returns the delay that is used instead. */
    Duration insteadOf(ShutdownTimer timer, Duration after) {
        return switch (timer) {
            case ShutdownTimer.RequestExpired _ when this == STOPS_LATE -> Duration.ofHours(1);
            case ShutdownTimer.EarlierGrantsExpired _ when this == YES_AFTER_START -> Duration.ZERO;
            default -> after;
        };
    }
}
