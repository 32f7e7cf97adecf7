package io.timecoin.node.peers.api;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.NodeId;
import java.util.Optional;

/**
 * A peer from the configured peer list.
 *
 * @param id the expected identity; if empty, any node is accepted, including a reference node
 * @param name display name; may be empty
 */
public record ConfiguredPeer(Optional<NodeId> id, PeerAddress address, String name) {}
