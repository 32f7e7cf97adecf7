package io.timecoin.node.wire.codec;

import static io.timecoin.node.wire.codec.ChainJson.BLOCK;
import static io.timecoin.node.wire.codec.ChainJson.BLOCKS;
import static io.timecoin.node.wire.codec.JsonField.element;
import static io.timecoin.node.wire.codec.JsonField.field;
import static io.timecoin.node.wire.codec.JsonField.optional;
import static io.timecoin.node.wire.codec.JsonNumbers.U64;
import static io.timecoin.node.wire.codec.JsonStructs.struct;
import static io.timecoin.node.wire.codec.JsonTypes.HASH;
import static io.timecoin.node.wire.codec.JsonVariants.unit;
import static io.timecoin.node.wire.codec.JsonVariants.variant;

import io.timecoin.node.wire.BlockMessage;
import io.timecoin.node.wire.BlockMessage.BlockAnnouncement;
import io.timecoin.node.wire.BlockMessage.BlockHashResponse;
import io.timecoin.node.wire.BlockMessage.BlockHeightResponse;
import io.timecoin.node.wire.BlockMessage.BlockRangeResponse;
import io.timecoin.node.wire.BlockMessage.BlockRequest;
import io.timecoin.node.wire.BlockMessage.BlockResponse;
import io.timecoin.node.wire.BlockMessage.BlocksResponse;
import io.timecoin.node.wire.BlockMessage.GenesisHashResponse;
import io.timecoin.node.wire.BlockMessage.GetBlockHash;
import io.timecoin.node.wire.BlockMessage.GetBlockHeight;
import io.timecoin.node.wire.BlockMessage.GetBlockRange;
import io.timecoin.node.wire.BlockMessage.GetBlocks;
import io.timecoin.node.wire.BlockMessage.GetGenesisHash;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.codec.JsonVariants.Variant;
import java.util.List;

/** Defines the JSON encoding of {@link BlockMessage}. */
final class BlockJson {
    private static final JsonType<GetBlocks> GET_BLOCKS =
            struct(GetBlocks::new, element(U64, GetBlocks::startHeight), element(U64, GetBlocks::endHeight));

    private static final JsonType<GetBlockRange> GET_BLOCK_RANGE =
            struct(
                    GetBlockRange::new,
                    field("start_height", U64, GetBlockRange::startHeight),
                    field("end_height", U64, GetBlockRange::endHeight));

    private static final JsonType<BlockHashResponse> BLOCK_HASH =
            struct(
                    BlockHashResponse::new,
                    field("height", U64, BlockHashResponse::height),
                    optional("hash", HASH, BlockHashResponse::hash));

    static final List<Variant<? extends Message>> KINDS =
            List.of(
                    unit(new GetBlockHeight()),
                    variant(BlockHeightResponse.class, U64, BlockHeightResponse::new, BlockHeightResponse::height),
                    variant(GetBlocks.class, GET_BLOCKS),
                    variant(BlocksResponse.class, BLOCKS, BlocksResponse::new, BlocksResponse::blocks),
                    variant(GetBlockRange.class, GET_BLOCK_RANGE),
                    variant(BlockRangeResponse.class, BLOCKS, BlockRangeResponse::new, BlockRangeResponse::blocks),
                    variant(BlockAnnouncement.class, BLOCK, BlockAnnouncement::new, BlockAnnouncement::block),
                    variant(BlockRequest.class, U64, BlockRequest::new, BlockRequest::height),
                    variant(BlockResponse.class, BLOCK, BlockResponse::new, BlockResponse::block),
                    variant(GetBlockHash.class, U64, GetBlockHash::new, GetBlockHash::height),
                    variant(BlockHashResponse.class, BLOCK_HASH),
                    unit(new GetGenesisHash()),
                    variant(GenesisHashResponse.class, HASH, GenesisHashResponse::new, GenesisHashResponse::hash));

    private BlockJson() {}
}
