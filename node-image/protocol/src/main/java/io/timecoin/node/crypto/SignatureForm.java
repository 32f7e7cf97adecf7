package io.timecoin.node.crypto;

import java.math.BigInteger;

/**
 * Defines the consensus rule for an Ed25519 signature (R, S) under a key A, independent of platform and library
 * (decision 9):
 *
 * <ul>
 *   <li>A and R are canonical encodings (RFC 8032, section 5.1.3), and S is below L;
 *   <li>R is the encoding of [S]B − [k]A, k = SHA-512(R ‖ A ‖ message) mod L, without the cofactor;
 *   <li>small-order points are allowed. Anyone can spend coins sent to such a key, and it is rejected as a masternode
 *       or peer identity ({@link PublicKeys#check}).
 * </ul>
 *
 * <p>This class checks the first item, on which libraries differ. It rejects no honest signature, because nobody knows
 * a secret key for a non-canonical encoding.
 */
final class SignatureForm {
    /** The order of the base point, and the modulus of scalars. */
    private static final BigInteger L =
            BigInteger.ONE.shiftLeft(252).add(new BigInteger("27742317777372353535851937790883648493"));

    private SignatureForm() {}

    /** Whether the key and the signature are canonically encoded. */
    static boolean isCanonical(PublicKey key, Signature signature) {
        Bytes r = signature.bytes().slice(0, PublicKey.LENGTH);
        Bytes s = signature.bytes().slice(PublicKey.LENGTH, Signature.LENGTH);
        return PublicKeys.isCanonicalPoint(key.bytes()) && PublicKeys.isCanonicalPoint(r) && isBelowOrder(s);
    }

    private static boolean isBelowOrder(Bytes scalar) {
        boolean isBelowTwoTo252 = (scalar.get(scalar.length() - 1) & 0xf0) == 0;
        return isBelowTwoTo252 || PublicKeys.littleEndian(scalar.toArray()).compareTo(L) < 0;
    }
}
