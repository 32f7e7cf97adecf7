package io.timecoin.node.wire;

import io.timecoin.node.chain.Block;
import io.timecoin.node.crypto.Hash;
import java.util.List;
import java.util.Optional;

/** Messages that request and carry blocks and heights. */
public sealed interface BlockMessage extends Message {
    record GetBlockHeight() implements BlockMessage {}

    record BlockHeightResponse(long height) implements BlockMessage {}

    /** Requests an inclusive range of blocks; at most 101 are returned. */
    record GetBlocks(long startHeight, long endHeight) implements BlockMessage {}

    record BlocksResponse(List<Block> blocks) implements BlockMessage {
        public BlocksResponse {
            blocks = List.copyOf(blocks);
        }
    }

    record GetBlockRange(long startHeight, long endHeight) implements BlockMessage {}

    record BlockRangeResponse(List<Block> blocks) implements BlockMessage {
        public BlockRangeResponse {
            blocks = List.copyOf(blocks);
        }
    }

    record BlockAnnouncement(Block block) implements BlockMessage {}

    record BlockRequest(long height) implements BlockMessage {}

    record BlockResponse(Block block) implements BlockMessage {}

    record GetBlockHash(long height) implements BlockMessage {}

    /**
     * The response to {@link GetBlockHash}.
     *
     * @param hash empty if the sender has no block at that height
     */
    record BlockHashResponse(long height, Optional<Hash> hash) implements BlockMessage {}

    record GetGenesisHash() implements BlockMessage {}

    record GenesisHashResponse(Hash hash) implements BlockMessage {}
}
