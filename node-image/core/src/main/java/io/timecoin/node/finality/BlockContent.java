package io.timecoin.node.finality;

import io.timecoin.node.chain.Transaction;
import java.util.List;

/**
 * The transactions selected for the next block.
 *
 * @param transactions in dependency order, parents first
 * @param fees total fees, in units of 10^-8 TIME
 */
public record BlockContent(List<Transaction> transactions, long fees) {
    public BlockContent {
        transactions = List.copyOf(transactions);
    }
}
