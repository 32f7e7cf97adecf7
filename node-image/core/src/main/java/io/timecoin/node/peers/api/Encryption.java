package io.timecoin.node.peers.api;

/** The encryption policy for peer connections (decision 10). Nodes authenticate by signature under every policy. */
public enum Encryption {
    /** Neither offered nor accepted, as in reference nodes. */
    OFF,
    /** Used with every peer that offers it too; other connections are plaintext. */
    PREFERRED,
    /** Peers that do not offer it are rejected, including reference nodes and older versions. */
    REQUIRED;

    public boolean isOffered() {
        return this != OFF;
    }
}
