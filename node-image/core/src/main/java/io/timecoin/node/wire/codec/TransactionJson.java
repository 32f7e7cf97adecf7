package io.timecoin.node.wire.codec;

import static io.timecoin.node.wire.codec.JsonField.field;
import static io.timecoin.node.wire.codec.JsonNumbers.I64;
import static io.timecoin.node.wire.codec.JsonNumbers.U32;
import static io.timecoin.node.wire.codec.JsonStructs.struct;
import static io.timecoin.node.wire.codec.JsonTypes.BOOL;
import static io.timecoin.node.wire.codec.JsonTypes.HASH;
import static io.timecoin.node.wire.codec.JsonTypes.SIGNATURE;
import static io.timecoin.node.wire.codec.JsonTypes.list;
import static io.timecoin.node.wire.codec.JsonTypes.text;
import static io.timecoin.node.wire.codec.JsonVariants.unit;
import static io.timecoin.node.wire.codec.JsonVariants.variant;

import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.TransactionMessage;
import io.timecoin.node.wire.TransactionMessage.GetPendingTransactions;
import io.timecoin.node.wire.TransactionMessage.PendingTransactionsResponse;
import io.timecoin.node.wire.TransactionMessage.TransactionBroadcast;
import io.timecoin.node.wire.TransactionMessage.TransactionFinalized;
import io.timecoin.node.wire.TransactionMessage.TransactionRejected;
import io.timecoin.node.wire.TransactionMessage.TransactionVote;
import io.timecoin.node.wire.TransactionMessage.TransactionVoteRequest;
import io.timecoin.node.wire.WireLimits;
import io.timecoin.node.wire.codec.JsonVariants.Variant;
import java.util.List;

/** Defines the JSON encoding of {@link TransactionMessage}. */
final class TransactionJson {
    private static final JsonType<TransactionVote> VOTE =
            struct(
                    TransactionVote::new,
                    field("txid", HASH, TransactionVote::txid),
                    field("voter", text(WireLimits.ADDRESS), TransactionVote::voter),
                    field("approve", BOOL, TransactionVote::approve),
                    field("timestamp", I64, TransactionVote::timestamp),
                    field("signature", SIGNATURE, TransactionVote::signature));

    private static final JsonType<TransactionFinalized> FINALIZED =
            struct(
                    TransactionFinalized::new,
                    field("txid", HASH, TransactionFinalized::txid),
                    field("votes", U32, TransactionFinalized::votes));

    private static final JsonType<TransactionRejected> REJECTED =
            struct(
                    TransactionRejected::new,
                    field("txid", HASH, TransactionRejected::txid),
                    field("reason", text(WireLimits.REASON), TransactionRejected::reason));

    static final List<Variant<? extends Message>> KINDS =
            List.of(
                    variant(
                            TransactionBroadcast.class,
                            ChainJson.TRANSACTION,
                            TransactionBroadcast::new,
                            TransactionBroadcast::transaction),
                    variant(
                            TransactionVoteRequest.class,
                            HASH,
                            TransactionVoteRequest::new,
                            TransactionVoteRequest::txid),
                    variant(TransactionVote.class, VOTE),
                    variant(TransactionFinalized.class, FINALIZED),
                    variant(TransactionRejected.class, REJECTED),
                    unit(new GetPendingTransactions()),
                    variant(
                            PendingTransactionsResponse.class,
                            list(ChainJson.TRANSACTION, WireLimits.ELEMENTS),
                            PendingTransactionsResponse::new,
                            PendingTransactionsResponse::transactions));

    private TransactionJson() {}
}
