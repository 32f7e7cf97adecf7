package io.timecoin.node.store.codec;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes and decodes the stored values that have no protocol v1 encoding: fields in order and little-endian numbers,
 * as in bincode. Decoders throw {@link IllegalArgumentException} on malformed input.
 */
public final class StoreCodec {
    /** Size of the format number in bytes. */
    public static final int FORMAT_LENGTH = Integer.BYTES;

    private static final int CERTIFICATE_LENGTH = Long.BYTES + Integer.BYTES + 2 * Hash.LENGTH + Long.BYTES;
    private static final int SIGNATURE_LENGTH = PublicKey.LENGTH + Signature.LENGTH;

    private StoreCodec() {}

    /** Encodes a height as a key that sorts numerically. */
    public static Bytes key(long height) {
        return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(height).array());
    }

    public static long toHeight(Bytes encoded) {
        return exactly(encoded, Long.BYTES).getLong();
    }

    public static Bytes ofFormat(int format) {
        return LittleEndian.u32(format);
    }

    public static int toFormat(Bytes encoded) {
        return exactly(encoded, FORMAT_LENGTH).order(ByteOrder.LITTLE_ENDIAN).getInt();
    }

    /** Encodes height, hash, timestamp and accumulator. The carried fees have a row of their own. */
    public static Bytes ofHead(ChainState head) {
        return new BincodeWriter()
                .u64(head.height())
                .raw(head.hash().bytes())
                .u64(head.timestamp())
                .raw(head.utxo().toBytes())
                .toBytes();
    }

    public static ChainState toHead(Bytes encoded) {
        return BincodeReader.readAll(
                encoded,
                in ->
                        new ChainState(
                                in.u64(),
                                in.hash(),
                                in.u64(),
                                UtxoAccumulator.fromBytes(in.raw(UtxoAccumulator.BYTES))));
    }

    /** Encodes height, round, block, UTXO digest, signature count, then each voter and signature. */
    public static Bytes ofCertificate(CommitCertificate certificate) {
        BincodeWriter out = new BincodeWriter();
        return out.u64(certificate.height())
                .u32(certificate.round())
                .raw(certificate.block().bytes())
                .raw(certificate.utxo().bytes())
                .list(certificate.signatures(), vote -> out.raw(vote.voter().bytes()).raw(vote.signature().bytes()))
                .toBytes();
    }

    public static CommitCertificate toCertificate(Bytes encoded) {
        return BincodeReader.readAll(
                encoded,
                in ->
                        new CommitCertificate(
                                in.u64(),
                                in.u32(),
                                in.hash(),
                                in.hash(),
                                in.list(SIGNATURE_LENGTH, () -> new CommitSignature(in.publicKey(), in.signature()))));
    }

    /** Returns a certificate's block hash without decoding the signatures. */
    public static Hash blockOf(Bytes certificate) {
        if (certificate.length() < CERTIFICATE_LENGTH) {
            throw new IllegalArgumentException("a certificate is cut short");
        }
        int from = Long.BYTES + Integer.BYTES;
        return new Hash(certificate.slice(from, from + Hash.LENGTH));
    }

    /** Encodes each key with its absence in whole seconds. */
    public static Bytes ofAbsences(SortedMap<PublicKey, Duration> absences) {
        BincodeWriter out = new BincodeWriter();
        absences.forEach((key, absence) -> out.raw(key.bytes()).u64(absence.toSeconds()));
        return out.toBytes();
    }

    public static Map<PublicKey, Duration> toAbsences(Bytes encoded) {
        BincodeReader in = new BincodeReader(encoded);
        Map<PublicKey, Duration> absences = new TreeMap<>();
        while (in.hasRemaining()) {
            absences.put(in.publicKey(), Duration.ofSeconds(in.u64()));
        }
        return absences;
    }

    private static ByteBuffer exactly(Bytes encoded, int length) {
        if (encoded.length() != length) {
            throw new IllegalArgumentException(encoded.length() + " bytes where " + length + " should be");
        }
        return ByteBuffer.wrap(encoded.toArray());
    }
}
