package io.timecoin.node.shutdown;

import io.timecoin.node.crypto.PublicKey;
import java.time.Instant;

/**
 * A masternode that is delaying its shutdown until the chain can tolerate losing it.
 *
 * @param since when the shutdown was requested, or when this node first heard of it
 * @param lacking how many masternodes must come back first; 0 if it only waits for its turn
 */
public record PendingShutdown(PublicKey member, Instant since, int lacking) {}
