package io.timecoin.node.masternode;

import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signature;
import java.time.Duration;
import java.time.Instant;

/**
 * A masternode's liveness announcement (protocol.md, Heartbeats).
 *
 * @param address identifies the masternode
 * @param sequence unsigned 64 bits; increases with each heartbeat of an address
 * @param timestamp seconds since 1970
 */
public record Heartbeat(String address, long sequence, long timestamp, PublicKey publicKey) {
    /** Maximum difference between a heartbeat's timestamp and the local clock, in either direction (protocol.md). */
    public static final Duration WINDOW = Duration.ofMinutes(3);

    private static final Bytes DOMAIN = Bytes.utf8("TIMECOIN_HEARTBEAT:");

    /** The digest that the masternode signs. */
    public Bytes signedBytes() {
        return Sha256.hash(
                        DOMAIN,
                        Bytes.utf8(address),
                        LittleEndian.u64(sequence),
                        LittleEndian.u64(timestamp),
                        publicKey.bytes())
                .bytes();
    }

    /** The hash that attestations refer to. It does not cover the key. */
    public Hash hash() {
        return Sha256.hash(Bytes.utf8(address), LittleEndian.u64(sequence), LittleEndian.u64(timestamp));
    }

    /** Whether the timestamp is within {@link #WINDOW} of {@code now}. */
    public boolean isTimely(Instant now) {
        return isTimely(timestamp, now);
    }

    /** The same for any number that a peer gives as seconds since 1970, even one that is no {@link Instant}. */
    public static boolean isTimely(long timestamp, Instant now) {
        return timestamp >= Instant.MIN.getEpochSecond()
                && timestamp <= Instant.MAX.getEpochSecond()
                && isTimely(Instant.ofEpochSecond(timestamp), now);
    }

    public static boolean isTimely(Instant time, Instant now) {
        return Duration.between(time, now).abs().compareTo(WINDOW) <= 0;
    }

    /** A heartbeat with its signature, as sent to peers. */
    public record Signed(Heartbeat heartbeat, Signature signature) {}
}
