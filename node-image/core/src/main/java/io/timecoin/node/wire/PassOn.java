package io.timecoin.node.wire;

import io.timecoin.node.crypto.PublicKey;
import java.util.List;

/**
 * Asks the receiver to relay the signed messages of these masternodes, to which the sender is not connected. It
 * replaces any earlier request and is sent only to peers that announced {@link Capability#RELAY}.
 */
public record PassOn(List<PublicKey> authors) implements Message {
    public PassOn {
        authors = List.copyOf(authors);
    }
}
