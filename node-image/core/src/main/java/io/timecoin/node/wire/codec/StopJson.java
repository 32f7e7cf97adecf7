package io.timecoin.node.wire.codec;

import static io.timecoin.node.wire.codec.JsonNumbers.U32;
import static io.timecoin.node.wire.codec.JsonNumbers.U64;
import static io.timecoin.node.wire.codec.JsonTypes.BOOL;
import static io.timecoin.node.wire.codec.JsonTypes.MEMBER_KEY_HEX;
import static io.timecoin.node.wire.codec.JsonTypes.list;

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
    static final List<Variant<? extends Message>> KINDS =
            List.of(
                    JsonVariants.fields(AskToStop.class, askToStop()),
                    JsonVariants.fields(StopAnswer.class, stopAnswer()),
                    JsonVariants.value(
                            StopWithdrawn.class, U64, StopWithdrawn::new, StopWithdrawn::number),
                    JsonVariants.unit(new Goodbye()));

    private StopJson() {}

    private static JsonType<AskToStop> askToStop() {
        return JsonStruct.named(f -> {
            var number = f.required("number", U64, AskToStop::number);
            var staying = f.required("staying", U32, AskToStop::staying);
            var lacking = f.required("lacking", U32, AskToStop::lacking);
            return row -> new AskToStop(row.get(number), row.get(staying), row.get(lacking));
        });
    }

    private static JsonType<StopAnswer> stopAnswer() {
        return JsonStruct.named(f -> {
            var number = f.required("number", U64, StopAnswer::number);
            var agrees = f.required("agrees", BOOL, StopAnswer::agrees);
            var stays = f.required("stays", BOOL, StopAnswer::stays);
            var gone =
                    f.required(
                            "gone", list(MEMBER_KEY_HEX, WireLimits.MASTERNODES), StopAnswer::gone);
            return row ->
                    new StopAnswer(row.get(number), row.get(agrees), row.get(stays), row.get(gone));
        });
    }
}
