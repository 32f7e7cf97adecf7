package io.timecoin.node.store.codec;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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

    private static final int HEAD_LENGTH =
            Long.BYTES + Hash.LENGTH + Long.BYTES + UtxoAccumulator.BYTES;
    private static final int CERTIFICATE_LENGTH =
            Long.BYTES + Integer.BYTES + 2 * Hash.LENGTH + Long.BYTES;
    private static final int SIGNATURE_LENGTH = PublicKey.LENGTH + Signature.LENGTH;
    private static final int ABSENCE_LENGTH = PublicKey.LENGTH + Long.BYTES;

    private StoreCodec() {}

    /** Encodes a height as a key that sorts numerically. */
    public static Bytes key(long height) {
        return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(height).array());
    }

    public static long toHeight(Bytes image) {
        return exactly(image, Long.BYTES).order(ByteOrder.BIG_ENDIAN).getLong();
    }

    public static Bytes ofFormat(int format) {
        return Bytes.of(buffer(Integer.BYTES).putInt(format).array());
    }

    public static int toFormat(Bytes image) {
        return exactly(image, Integer.BYTES).getInt();
    }

    /** Encodes height, hash, timestamp and accumulator. */
    public static Bytes ofHead(ChainState head) {
        return Bytes.of(
                buffer(HEAD_LENGTH)
                        .putLong(head.height())
                        .put(head.hash().bytes().toArray())
                        .putLong(head.timestamp())
                        .put(head.utxo().toBytes().toArray())
                        .array());
    }

    public static ChainState toHead(Bytes image) {
        ByteBuffer in = exactly(image, HEAD_LENGTH);
        return new ChainState(
                in.getLong(),
                new Hash(readBytes(in, Hash.LENGTH)),
                in.getLong(),
                UtxoAccumulator.fromBytes(readBytes(in, UtxoAccumulator.BYTES)));
    }

    /** Encodes height, round, block, UTXO digest, signature count, then each voter and signature. */
    public static Bytes ofCertificate(CommitCertificate certificate) {
        List<CommitSignature> signatures = certificate.signatures();
        byte[] image = new byte[CERTIFICATE_LENGTH + signatures.size() * SIGNATURE_LENGTH];
        ByteBuffer out = ByteBuffer.wrap(image).order(ByteOrder.LITTLE_ENDIAN);
        out.putLong(certificate.height())
                .putInt(certificate.round())
                .put(certificate.block().bytes().toArray())
                .put(certificate.utxo().bytes().toArray())
                .putLong(signatures.size());
        for (CommitSignature signature : signatures) {
            out.put(signature.voter().bytes().toArray());
            out.put(signature.signature().bytes().toArray());
        }
        return Bytes.of(image);
    }

    public static CommitCertificate toCertificate(Bytes image) {
        if (image.length() < CERTIFICATE_LENGTH) {
            throw new IllegalArgumentException("a certificate is cut short");
        }
        ByteBuffer in = ByteBuffer.wrap(image.toArray()).order(ByteOrder.LITTLE_ENDIAN);
        long height = in.getLong();
        int round = in.getInt();
        Hash block = new Hash(readBytes(in, Hash.LENGTH));
        Hash utxo = new Hash(readBytes(in, Hash.LENGTH));
        long count = in.getLong();
        if (count < 0 || count > in.remaining() || count * SIGNATURE_LENGTH != in.remaining()) {
            throw new IllegalArgumentException(
                    "a certificate's length does not match " + count + " signatures");
        }
        List<CommitSignature> signatures = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            signatures.add(
                    new CommitSignature(
                            new PublicKey(readBytes(in, PublicKey.LENGTH)),
                            new Signature(readBytes(in, Signature.LENGTH))));
        }
        return new CommitCertificate(height, round, block, utxo, signatures);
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
        byte[] image = new byte[absences.size() * ABSENCE_LENGTH];
        ByteBuffer out = ByteBuffer.wrap(image).order(ByteOrder.LITTLE_ENDIAN);
        absences.forEach(
                (key, absence) -> out.put(key.bytes().toArray()).putLong(absence.toSeconds()));
        return Bytes.of(image);
    }

    public static Map<PublicKey, Duration> toAbsences(Bytes image) {
        ByteBuffer in = exactly(image, image.length() / ABSENCE_LENGTH * ABSENCE_LENGTH);
        Map<PublicKey, Duration> absences = new TreeMap<>();
        while (in.hasRemaining()) {
            absences.put(
                    new PublicKey(readBytes(in, PublicKey.LENGTH)),
                    Duration.ofSeconds(in.getLong()));
        }
        return absences;
    }

    private static ByteBuffer buffer(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static ByteBuffer exactly(Bytes image, int length) {
        if (image.length() != length) {
            throw new IllegalArgumentException(
                    image.length() + " bytes where " + length + " should be");
        }
        return ByteBuffer.wrap(image.toArray()).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static Bytes readBytes(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return Bytes.of(bytes);
    }
}
