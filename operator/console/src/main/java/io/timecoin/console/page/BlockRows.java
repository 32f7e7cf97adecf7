package io.timecoin.console.page;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the rows of the list of blocks. The list is polled, and a full block has a megabyte of IDs, so each block is
 * read once. Rows are remembered by hash, because a rewind gives a height another block.
 */
final class BlockRows {
    /**
     * One block.
     *
     * @param time in seconds since the epoch
     * @param previous the hash of the block before it
     * @param isExtra whether it lies between two slots
     */
    record Row(long height, String hash, long time, int transactions, String previous, boolean isExtra) {}

    private final BoundedCache<String, Row> known = new BoundedCache<>();

    /** Returns the rows from one height down to another, both inclusive; none if the second is higher. */
    List<Row> descending(RpcClient node, long from, long to) throws RpcException, InterruptedException {
        List<Row> rows = new ArrayList<>();
        for (long height = from; height >= to; height--) {
            String hash = rows.isEmpty() ? node.call(Calls.blockHash(height)).toHex() : rows.getLast().previous();
            Optional<Row> row = known.find(hash);
            rows.add(row.isPresent() ? row.get() : read(node, height));
        }
        return rows;
    }

    private Row read(RpcClient node, long height) throws RpcException, InterruptedException {
        JsonNode block = node.call(Calls.block(height).asJson());
        Row row =
                new Row(
                        height,
                        block.path("hash").asText(),
                        block.path("time").asLong(),
                        block.path("tx").size(),
                        block.path("previousblockhash").asText(),
                        block.path("extra").asBoolean());
        known.put(row.hash(), row);
        return row;
    }
}
