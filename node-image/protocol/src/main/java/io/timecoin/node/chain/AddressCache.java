package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what {@link OutputOwner} has confirmed about recent addresses, which costs five hashes and two Base58
 * conversions for each payment. A new entry replaces the one in its slot, so the cache never grows. Entries are
 * immutable and always true, so threads need no lock.
 */
final class AddressCache {
    /** About 1 MB when full. */
    static final int SLOTS = 4_096;

    private record Owned(PublicKey key, Bytes script) {}

    private final NetworkType network;
    private final @Nullable Bytes[] valid = new Bytes[SLOTS];
    private final @Nullable Owned[] owned = new Owned[SLOTS];

    AddressCache(NetworkType network) {
        this.network = network;
    }

    /** Whether {@link OutputOwner#of} finds an owner. */
    boolean hasOwner(Bytes script) {
        int slot = slotOf(script);
        Bytes known = valid[slot];
        if (known != null && known.equals(script)) {
            return true;
        }
        boolean hasOwner = OutputOwner.of(script, network).isPresent();
        if (hasOwner) {
            valid[slot] = script;
        }
        return hasOwner;
    }

    /** As {@link OutputOwner#isOwner}. */
    boolean isOwner(PublicKey key, Bytes script) {
        int slot = slotOf(script);
        Owned known = owned[slot];
        if (known != null && known.key().equals(key) && known.script().equals(script)) {
            return true;
        }
        boolean isOwner = OutputOwner.isOwner(key, script, network);
        if (isOwner) {
            owned[slot] = new Owned(key, script);
        }
        return isOwner;
    }

    private static int slotOf(Bytes script) {
        return Math.floorMod(script.hashCode(), SLOTS);
    }
}
