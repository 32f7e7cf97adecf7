package io.timecoin.node.status;

/**
 * A peer whose connections repeatedly drop within a minute.
 *
 * @param address {@code host:port}
 * @param name may be empty
 * @param drops the number of consecutive short-lived connections
 * @param reason a human-readable reason for the last drop
 * @param reference whether the peer is a reference node
 */
public record FlappingPeer(String address, String name, int drops, String reason, boolean reference) {}
