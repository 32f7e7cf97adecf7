package io.timecoin.node.chain;

import io.timecoin.node.crypto.Hash;

/**
 * Identifies one output of a transaction (protocol.md, Types).
 *
 * @param vout index of the output, unsigned 32 bits
 */
public record OutPoint(Hash txid, int vout) implements Comparable<OutPoint> {

    /**
     * Parses {@code txid:vout}.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static OutPoint parse(String text) {
        String[] parts = text.split(":", -1);
        if (parts.length != 2 || parts[0].length() != 2 * Hash.LENGTH) {
            throw new IllegalArgumentException("expected txid:vout, with 64 hex digits");
        }
        return new OutPoint(Hash.fromHex(parts[0]), Integer.parseUnsignedInt(parts[1]));
    }

    /** Equivalent to the generated method, which is several times slower under the node's JIT compiler. */
    @Override
    public boolean equals(Object other) {
        return other instanceof OutPoint that && vout == that.vout && txid.equals(that.txid);
    }

    @Override
    public int hashCode() {
        return 31 * txid.hashCode() + vout;
    }

    @Override
    public int compareTo(OutPoint other) {
        int byTransaction = txid.compareTo(other.txid);
        return byTransaction == 0 ? Integer.compareUnsigned(vout, other.vout) : byTransaction;
    }

    /** Returns {@code txid:vout}, the form used in RPC and messages. */
    @Override
    public String toString() {
        return txid + ":" + Integer.toUnsignedString(vout);
    }
}
