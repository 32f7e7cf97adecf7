package io.timecoin.node.wire.codec;

import static io.timecoin.node.wire.codec.JsonField.element;
import static io.timecoin.node.wire.codec.JsonField.field;
import static io.timecoin.node.wire.codec.JsonNumbers.I64;
import static io.timecoin.node.wire.codec.JsonNumbers.U32;
import static io.timecoin.node.wire.codec.JsonNumbers.U64;
import static io.timecoin.node.wire.codec.JsonStructs.struct;
import static io.timecoin.node.wire.codec.JsonTypes.HASH;
import static io.timecoin.node.wire.codec.JsonTypes.list;
import static io.timecoin.node.wire.codec.JsonTypes.text;
import static io.timecoin.node.wire.codec.JsonVariants.unit;
import static io.timecoin.node.wire.codec.JsonVariants.variant;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.MasternodeReward;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoState;
import io.timecoin.node.chain.UtxoState.Confirmed;
import io.timecoin.node.chain.UtxoState.Locked;
import io.timecoin.node.chain.UtxoState.SpentFinalized;
import io.timecoin.node.chain.UtxoState.SpentPending;
import io.timecoin.node.chain.UtxoState.Unspent;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.WireLimits;
import java.util.List;

/** Defines the JSON encoding of blocks, transactions and outputs (protocol.md, Types). */
final class ChainJson {
    private static final JsonType<Bytes> SCRIPT = JsonBytes.atMost(WireLimits.SCRIPT_BYTES);

    static final JsonType<OutPoint> OUT_POINT =
            struct(OutPoint::new, field("txid", HASH, OutPoint::txid), field("vout", U32, OutPoint::vout));

    private static final JsonType<TxInput> TX_INPUT =
            struct(
                    TxInput::new,
                    field("previous_output", OUT_POINT, TxInput::previousOutput),
                    field("script_sig", SCRIPT, TxInput::scriptSig),
                    field("sequence", U32, TxInput::sequence));

    private static final JsonType<TxOutput> TX_OUTPUT =
            struct(
                    TxOutput::new,
                    field("value", U64, TxOutput::value),
                    field("script_pubkey", SCRIPT, TxOutput::scriptPubkey));

    static final JsonType<Transaction> TRANSACTION =
            struct(
                    Transaction::new,
                    field("version", U32, Transaction::version),
                    field("inputs", list(TX_INPUT, WireLimits.ELEMENTS), Transaction::inputs),
                    field("outputs", list(TX_OUTPUT, WireLimits.ELEMENTS), Transaction::outputs),
                    field("lock_time", U32, Transaction::lockTime),
                    field("timestamp", I64, Transaction::timestamp));

    private static final JsonType<BlockHeader> BLOCK_HEADER =
            struct(
                    BlockHeader::new,
                    field("version", U32, BlockHeader::version),
                    field("height", U64, BlockHeader::height),
                    field("previous_hash", HASH, BlockHeader::previousHash),
                    field("merkle_root", HASH, BlockHeader::merkleRoot),
                    field("timestamp", I64, BlockHeader::timestamp),
                    field("block_reward", U64, BlockHeader::blockReward));

    private static final JsonType<MasternodeReward> REWARD =
            struct(
                    MasternodeReward::new,
                    element(text(WireLimits.ADDRESS), MasternodeReward::address),
                    element(U64, MasternodeReward::amount));

    static final JsonType<Block> BLOCK =
            struct(
                    Block::new,
                    field("header", BLOCK_HEADER, Block::header),
                    field("transactions", list(TRANSACTION, WireLimits.ELEMENTS), Block::transactions),
                    field("masternode_rewards", list(REWARD, WireLimits.MASTERNODES), Block::masternodeRewards));

    static final JsonType<List<Block>> BLOCKS = list(BLOCK, WireLimits.BLOCKS);

    static final JsonType<Utxo> UTXO =
            struct(
                    Utxo::new,
                    field("outpoint", OUT_POINT, Utxo::outpoint),
                    field("value", U64, Utxo::value),
                    field("script_pubkey", SCRIPT, Utxo::scriptPubkey),
                    field("address", text(WireLimits.TEXT), Utxo::address));

    private static final JsonType<Locked> LOCKED =
            struct(Locked::new, field("txid", HASH, Locked::txid), field("locked_at", I64, Locked::lockedAt));

    private static final JsonType<SpentPending> SPENT_PENDING =
            struct(
                    SpentPending::new,
                    field("txid", HASH, SpentPending::txid),
                    field("votes", U32, SpentPending::votes),
                    field("total_nodes", U32, SpentPending::totalNodes),
                    field("spent_at", I64, SpentPending::spentAt));

    private static final JsonType<SpentFinalized> SPENT_FINALIZED =
            struct(
                    SpentFinalized::new,
                    field("txid", HASH, SpentFinalized::txid),
                    field("finalized_at", I64, SpentFinalized::finalizedAt),
                    field("votes", U32, SpentFinalized::votes));

    private static final JsonType<Confirmed> CONFIRMED =
            struct(
                    Confirmed::new,
                    field("txid", HASH, Confirmed::txid),
                    field("block_height", U64, Confirmed::blockHeight),
                    field("confirmed_at", I64, Confirmed::confirmedAt));

    static final JsonType<UtxoState> UTXO_STATE =
            new JsonVariants<>(
                    LineFault.BAD_FIELD,
                    List.of(
                            unit(new Unspent()),
                            variant(Locked.class, LOCKED),
                            variant(SpentPending.class, SPENT_PENDING),
                            variant(SpentFinalized.class, SPENT_FINALIZED),
                            variant(Confirmed.class, CONFIRMED)));

    private ChainJson() {}
}
