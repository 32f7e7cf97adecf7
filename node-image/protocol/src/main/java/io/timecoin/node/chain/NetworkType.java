package io.timecoin.node.chain;

import java.util.Arrays;
import java.util.Optional;

/** The network types, mainnet and testnet, with their constants (protocol.md). */
public enum NetworkType {
    MAINNET("mainnet", '1', 24_000, 24_001, 1_767_225_600L),
    TESTNET("testnet", '0', 24_100, 24_101, 1_764_547_200L);

    private final String wireName;
    private final char addressDigit;
    private final int p2pPort;
    private final int rpcPort;
    private final long genesisTime;

    NetworkType(String wireName, char addressDigit, int p2pPort, int rpcPort, long genesisTime) {
        this.wireName = wireName;
        this.addressDigit = addressDigit;
        this.p2pPort = p2pPort;
        this.rpcPort = rpcPort;
        this.genesisTime = genesisTime;
    }

    /** The name in a handshake and in files. */
    public String wireName() {
        return wireName;
    }

    /** The digit that follows the prefix {@code TIME} in addresses. */
    public char addressDigit() {
        return addressDigit;
    }

    /** The default P2P port. */
    public int p2pPort() {
        return p2pPort;
    }

    /** The default JSON-RPC port. */
    public int rpcPort() {
        return rpcPort;
    }

    /** The genesis time of the reference network of this type, in seconds since 1970. */
    public long genesisTime() {
        return genesisTime;
    }

    /** Returns the type with this case-sensitive wire name. */
    public static Optional<NetworkType> ofWireName(String name) {
        return Arrays.stream(values()).filter(type -> type.wireName.equals(name)).findFirst();
    }
}
