package io.timecoin.wallet;

import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.crypto.Bytes;
import java.util.ArrayList;
import java.util.List;

/** Caches the keys derived from a recovery phrase, because each derivation takes a millisecond. Not thread-safe. */
final class DerivedKeys {
    private final Mnemonic mnemonic;
    private final NetworkType network;
    private final Bytes seed;
    private final List<OwnedKey> keys = new ArrayList<>();

    DerivedKeys(Wallet wallet) {
        mnemonic = wallet.mnemonic();
        network = wallet.network();
        seed = mnemonic.seed();
    }

    boolean belongTo(Wallet wallet) {
        return mnemonic.equals(wallet.mnemonic()) && network == wallet.network();
    }

    List<OwnedKey> first(int count) {
        while (keys.size() < count) {
            keys.add(OwnedKey.of(KeyDerivation.key(seed, network, keys.size())));
        }
        return List.copyOf(keys.subList(0, count));
    }
}
