package io.timecoin.node.wire;

/** The wire encoding of a message. The receiver detects it from the first bytes. */
public enum Encoding {
    /** A line of JSON, byte for byte as the reference node writes it. Every peer supports it. */
    JSON,
    /**
     * Self-described CBOR (RFC 8949), for peers that announced {@link Capability#COMPACT}. It carries the same values,
     * with bytes as byte strings and protocol v1 records without field names.
     */
    CBOR
}
