package io.timecoin.node.crypto;

import java.math.BigInteger;
import java.util.List;

/**
 * Validates public keys, which are points of the curve −x² + y² = 1 + d·x²·y² modulo p = 2^255 − 19 (RFC 8032, section
 * 5.1). Java and the provider do not report whether a key is on the curve or what its order is, and their versions
 * differ on non-canonical encodings. Consensus must not depend on that.
 */
public final class PublicKeys {
    /** The result of validating a key. */
    public enum Fault {
        /** The bytes are a non-canonical encoding of a point. */
        NOT_CANONICAL,
        NOT_ON_CURVE,
        /** The point has small order, so anyone can forge its signatures. */
        SMALL_ORDER,
        NONE
    }

    private static final BigInteger P = BigInteger.ONE.shiftLeft(255).subtract(BigInteger.valueOf(19));

    private static final BigInteger D =
            BigInteger.valueOf(-121_665).multiply(BigInteger.valueOf(121_666).modInverse(P)).mod(P);

    /** One of the two y coordinates of the points of order 8; the other is its negative. */
    private static final BigInteger ORDER_8_Y =
            new BigInteger("05fc536d880238b13933c6d305acdfd5f098eff289f4c345b027b2c28f95e826", 16);

    /** The y coordinates of the eight points whose order divides 8. */
    private static final List<BigInteger> SMALL_ORDER_Y =
            List.of(BigInteger.ZERO, BigInteger.ONE, P.subtract(BigInteger.ONE), ORDER_8_Y, P.subtract(ORDER_8_Y));

    private PublicKeys() {}

    /** Strictly validates a key that is to serve as an identity. */
    public static Fault check(PublicKey key) {
        BigInteger y = encodedY(key.bytes());
        if (y.compareTo(P) >= 0) {
            return Fault.NOT_CANONICAL;
        }
        if (!hasPointAt(y)) {
            return Fault.NOT_ON_CURVE;
        }
        return SMALL_ORDER_Y.contains(y) ? Fault.SMALL_ORDER : Fault.NONE;
    }

    /**
     * Whether the reference node's parser accepts these bytes as a key: any encoding of any curve point, including
     * those of small order (protocol.md, JSON).
     */
    public static boolean isCurvePoint(PublicKey key) {
        return hasPointAt(encodedY(key.bytes()).mod(P));
    }

    /** Whether a point's encoding is canonical: y is below p, and the sign bit is clear if x is zero. */
    static boolean isCanonicalPoint(Bytes point) {
        int top = point.get(point.length() - 1) & Byte.MAX_VALUE;
        // Every non-canonical encoding has y = 1 or y ≥ p − 1.
        if (top != 0 && top != Byte.MAX_VALUE) {
            return true;
        }
        BigInteger y = encodedY(point);
        boolean hasSign = point.get(point.length() - 1) < 0;
        boolean hasZeroX = y.equals(BigInteger.ONE) || y.equals(P.subtract(BigInteger.ONE));
        return y.compareTo(P) < 0 && !(hasSign && hasZeroX);
    }

    /** Whether a point of the curve has this y. */
    private static boolean hasPointAt(BigInteger y) {
        BigInteger ySquared = y.multiply(y);
        BigInteger numerator = ySquared.subtract(BigInteger.ONE);
        // Never zero, because −1/d is not a square.
        BigInteger denominator = D.multiply(ySquared).add(BigInteger.ONE);
        // x² = u/v has a root if u·v has one.
        return isSquare(numerator.multiply(denominator).mod(P));
    }

    /**
     * Computes the Jacobi symbol by quadratic reciprocity. Euler's criterion would cost more than a signature check.
     */
    private static boolean isSquare(BigInteger number) {
        BigInteger top = number;
        BigInteger bottom = P;
        boolean isPositive = true;
        while (top.signum() != 0) {
            int twos = top.getLowestSetBit();
            BigInteger odd = top.shiftRight(twos);
            int bottomMod8 = bottom.intValue() & 7;
            if (twos % 2 == 1 && (bottomMod8 == 3 || bottomMod8 == 5)) {
                isPositive = !isPositive;
            }
            if ((odd.intValue() & 3) == 3 && bottomMod8 % 4 == 3) {
                isPositive = !isPositive;
            }
            top = bottom.mod(odd);
            bottom = odd;
        }
        return isPositive;
    }

    /** Returns the y of an encoded point, which may exceed p: all bits except the highest, which is the sign of x. */
    private static BigInteger encodedY(Bytes point) {
        byte[] bytes = point.toArray();
        bytes[bytes.length - 1] &= Byte.MAX_VALUE;
        return littleEndian(bytes);
    }

    /** Decodes an unsigned little-endian number. */
    static BigInteger littleEndian(byte[] bytes) {
        byte[] reversed = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            reversed[i] = bytes[bytes.length - 1 - i];
        }
        return new BigInteger(1, reversed);
    }
}
