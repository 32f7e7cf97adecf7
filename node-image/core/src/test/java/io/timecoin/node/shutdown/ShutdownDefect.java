package io.timecoin.node.shutdown;

import io.timecoin.node.wire.StopMessage;
import io.timecoin.node.wire.StopMessage.Goodbye;
import io.timecoin.node.wire.StopMessage.StopAnswer;
import java.time.Duration;
import java.util.Optional;

/** The defects that can be planted in coordinated shutdown. */
enum ShutdownDefect {
    NONE,
    /** It agrees whoever has its yes already. */
    YES_TO_TWO,
    /** It agrees as soon as it has started, though it may have forgotten a yes. */
    YES_AFTER_START,
    /** It goes and says nothing. */
    NO_GOODBYE,
    /** It stops on answers that nobody is bound by any more. */
    STOPS_LATE;

    /** What it sends in place of the message, if anything. */
    Optional<StopMessage> insteadOf(StopMessage message) {
        return switch (message) {
            case Goodbye _ when this == NO_GOODBYE -> Optional.empty();
            case StopAnswer answer when this == YES_TO_TWO ->
                    Optional.of(
                            new StopAnswer(answer.number(), true, answer.stays(), answer.gone()));
            default -> Optional.of(message);
        };
    }

    /** How long it really waits. */
    Duration insteadOf(ShutdownTimer timer, Duration after) {
        return switch (timer) {
            case ShutdownTimer.RequestExpired _ when this == STOPS_LATE -> Duration.ofHours(1);
            case ShutdownTimer.EarlierGrantsExpired _ when this == YES_AFTER_START -> Duration.ZERO;
            default -> after;
        };
    }
}
