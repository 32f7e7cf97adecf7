package io.timecoin.node.store;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.PublicKey;

/** Identifies a store's owner: the store holds this key's signing state on this network's chain. */
public record StoreIdentity(Genesis genesis, PublicKey key) {}
