package io.timecoin.node.wire.codec;

import static io.timecoin.node.wire.codec.ChainJson.OUT_POINT;
import static io.timecoin.node.wire.codec.ChainJson.UTXO_STATE;
import static io.timecoin.node.wire.codec.JsonField.element;
import static io.timecoin.node.wire.codec.JsonField.field;
import static io.timecoin.node.wire.codec.JsonNumbers.I64;
import static io.timecoin.node.wire.codec.JsonNumbers.U64;
import static io.timecoin.node.wire.codec.JsonStructs.struct;
import static io.timecoin.node.wire.codec.JsonTypes.HASH;
import static io.timecoin.node.wire.codec.JsonTypes.list;
import static io.timecoin.node.wire.codec.JsonTypes.text;
import static io.timecoin.node.wire.codec.JsonVariants.unit;
import static io.timecoin.node.wire.codec.JsonVariants.variant;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.UtxoMessage;
import io.timecoin.node.wire.UtxoMessage.GetUTXOSet;
import io.timecoin.node.wire.UtxoMessage.GetUTXOStateHash;
import io.timecoin.node.wire.UtxoMessage.OutPointState;
import io.timecoin.node.wire.UtxoMessage.Subscribe;
import io.timecoin.node.wire.UtxoMessage.UTXOSetResponse;
import io.timecoin.node.wire.UtxoMessage.UTXOStateHashResponse;
import io.timecoin.node.wire.UtxoMessage.UTXOStateNotification;
import io.timecoin.node.wire.UtxoMessage.UTXOStateQuery;
import io.timecoin.node.wire.UtxoMessage.UTXOStateResponse;
import io.timecoin.node.wire.UtxoMessage.UTXOStateUpdate;
import io.timecoin.node.wire.UtxoMessage.Unsubscribe;
import io.timecoin.node.wire.WireLimits;
import io.timecoin.node.wire.codec.JsonVariants.Variant;
import java.util.List;

/** Defines the JSON encoding of {@link UtxoMessage}. */
final class UtxoJson {
    private static final JsonType<String> ADDRESS = text(WireLimits.ADDRESS);
    private static final JsonType<List<OutPoint>> OUT_POINTS = list(OUT_POINT, WireLimits.ELEMENTS);

    private static final JsonType<OutPointState> OUT_POINT_STATE =
            struct(
                    OutPointState::new,
                    element(OUT_POINT, OutPointState::outpoint),
                    element(UTXO_STATE, OutPointState::state));

    private static final JsonType<UTXOStateUpdate> UPDATE =
            struct(
                    UTXOStateUpdate::new,
                    field("outpoint", OUT_POINT, UTXOStateUpdate::outpoint),
                    field("state", UTXO_STATE, UTXOStateUpdate::state));

    private static final JsonType<UTXOStateNotification> NOTIFICATION =
            struct(
                    UTXOStateNotification::new,
                    field("outpoint", OUT_POINT, UTXOStateNotification::outpoint),
                    field("new_state", UTXO_STATE, UTXOStateNotification::newState),
                    field("timestamp", I64, UTXOStateNotification::timestamp));

    private static final JsonType<Subscribe> SUBSCRIBE =
            struct(
                    Subscribe::new,
                    field("id", ADDRESS, Subscribe::id),
                    field("addresses", list(ADDRESS, WireLimits.ELEMENTS), Subscribe::addresses),
                    field("outpoints", OUT_POINTS, Subscribe::outpoints));

    private static final JsonType<UTXOStateHashResponse> STATE_HASH =
            struct(
                    UTXOStateHashResponse::new,
                    field("hash", HASH, UTXOStateHashResponse::hash),
                    field("height", U64, UTXOStateHashResponse::height),
                    field("utxo_count", U64, UTXOStateHashResponse::utxoCount));

    static final List<Variant<? extends Message>> KINDS =
            List.of(
                    variant(UTXOStateQuery.class, OUT_POINTS, UTXOStateQuery::new, UTXOStateQuery::outpoints),
                    variant(
                            UTXOStateResponse.class,
                            list(OUT_POINT_STATE, WireLimits.ELEMENTS),
                            UTXOStateResponse::new,
                            UTXOStateResponse::states),
                    variant(UTXOStateUpdate.class, UPDATE),
                    variant(UTXOStateNotification.class, NOTIFICATION),
                    variant(Subscribe.class, SUBSCRIBE),
                    variant(Unsubscribe.class, ADDRESS, Unsubscribe::new, Unsubscribe::id),
                    unit(new GetUTXOSet()),
                    variant(
                            UTXOSetResponse.class,
                            list(ChainJson.UTXO, WireLimits.ELEMENTS),
                            UTXOSetResponse::new,
                            UTXOSetResponse::utxos),
                    unit(new GetUTXOStateHash()),
                    variant(UTXOStateHashResponse.class, STATE_HASH));

    private UtxoJson() {}
}
