package io.timecoin.node.crypto;

import java.math.BigInteger;

/**
 * The rule of the chain for Ed25519 signatures (R, S) under a key A, the same on every machine and for every library
 * (decision 9):
 *
 * <ul>
 *   <li>A and R are canonical encodings (RFC 8032, section 5.1.3), and S is below L;
 *   <li>R is the encoding of [S]B − [k]A, k = SHA-512(R ‖ A ‖ message) mod L: without cofactor;
 *   <li>points of small order are points like others. Whoever pays to such a key pays to everybody; as a masternode's or a
 *       peer's identity it is refused ({@link PublicKeys#check}).
 * </ul>
 *
 * <p>The first part stands here, since libraries differ on it. It refuses nothing that an owner of a key signs: nobody
 * knows a secret that belongs to another encoding.
 */
final class SignatureForm {
    /** The order of the base point: scalars count modulo this. */
    private static final BigInteger L =
            BigInteger.ONE
                    .shiftLeft(252)
                    .add(new BigInteger("27742317777372353535851937790883648493"));

    private SignatureForm() {}

    /** Whether key and signature have the one form that the chain knows. */
    static boolean isCanonical(PublicKey key, Signature signature) {
        Bytes r = signature.bytes().slice(0, PublicKey.LENGTH);
        Bytes s = signature.bytes().slice(PublicKey.LENGTH, Signature.LENGTH);
        return PublicKeys.isCanonicalPoint(key.bytes())
                && PublicKeys.isCanonicalPoint(r)
                && isBelowOrder(s);
    }

    private static boolean isBelowOrder(Bytes scalar) {
        boolean isBelowTwoTo252 = (scalar.get(scalar.length() - 1) & 0xf0) == 0;
        return isBelowTwoTo252 || PublicKeys.littleEndian(scalar.toArray()).compareTo(L) < 0;
    }
}
