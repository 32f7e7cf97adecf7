package io.timecoin.node.wire.codec;

import static io.timecoin.node.wire.codec.JsonField.field;
import static io.timecoin.node.wire.codec.JsonNumbers.U32;
import static io.timecoin.node.wire.codec.JsonNumbers.U64;
import static io.timecoin.node.wire.codec.JsonStructs.struct;
import static io.timecoin.node.wire.codec.JsonTypes.BOOL;
import static io.timecoin.node.wire.codec.JsonTypes.MEMBER_KEY_HEX;
import static io.timecoin.node.wire.codec.JsonTypes.list;
import static io.timecoin.node.wire.codec.JsonVariants.unit;
import static io.timecoin.node.wire.codec.JsonVariants.variant;

import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.StopMessage;
import io.timecoin.node.wire.StopMessage.AskToStop;
import io.timecoin.node.wire.StopMessage.Goodbye;
import io.timecoin.node.wire.StopMessage.StopAnswer;
import io.timecoin.node.wire.StopMessage.StopWithdrawn;
import io.timecoin.node.wire.WireLimits;
import io.timecoin.node.wire.codec.JsonVariants.Variant;
import java.util.List;

/** Defines the JSON encoding of {@link StopMessage}. */
final class StopJson {
    private static final JsonType<AskToStop> ASK_TO_STOP =
            struct(
                    AskToStop::new,
                    field("number", U64, AskToStop::number),
                    field("staying", U32, AskToStop::staying),
                    field("lacking", U32, AskToStop::lacking));

    private static final JsonType<StopAnswer> STOP_ANSWER =
            struct(
                    StopAnswer::new,
                    field("number", U64, StopAnswer::number),
                    field("agrees", BOOL, StopAnswer::agrees),
                    field("stays", BOOL, StopAnswer::stays),
                    field("gone", list(MEMBER_KEY_HEX, WireLimits.MASTERNODES), StopAnswer::gone));

    static final List<Variant<? extends Message>> KINDS =
            List.of(
                    variant(AskToStop.class, ASK_TO_STOP),
                    variant(StopAnswer.class, STOP_ANSWER),
                    variant(StopWithdrawn.class, U64, StopWithdrawn::new, StopWithdrawn::number),
                    unit(new Goodbye()));

    private StopJson() {}
}
