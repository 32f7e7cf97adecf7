package io.timecoin.simulator.check;

import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.simulator.network.NetworkObserver;
import io.timecoin.simulator.network.VirtualNode;

/** Hashes all effects of all nodes with their times, so that equal digests mean identical runs. */
public final class EffectDigest implements NetworkObserver {
    private Hash digest = Hash.ZERO;

    public Hash value() {
        return digest;
    }

    @Override
    public void performed(VirtualNode node, NodeEffect effect) {
        digest = Sha256.hash(digest.bytes(), Bytes.utf8(node + " " + node.clock() + " " + effect));
    }
}
