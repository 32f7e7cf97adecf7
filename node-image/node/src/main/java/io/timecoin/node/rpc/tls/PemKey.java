package io.timecoin.node.rpc.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads PEM private keys. Java reads only PKCS #8, while cert-manager writes PKCS #1 and SEC 1 by default. */
final class PemKey {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN (RSA |EC )?PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END");

    /** DER (X.690): tags, and the flag of a length that takes several bytes. */
    private static final int SEQUENCE = 0x30;

    private static final int OCTET_STRING = 0x04;
    private static final int LONG_LENGTH = 0x80;

    private PemKey() {}

    /**
     * @param certified the certificate's public key, which determines the algorithm and the curve
     * @throws IllegalArgumentException if the text holds no unencrypted private key
     */
    static PrivateKey parse(String pem, PublicKey certified) throws GeneralSecurityException {
        Matcher block = BLOCK.matcher(pem);
        if (!block.find()) {
            throw new IllegalArgumentException("no unencrypted PEM private key");
        }
        byte[] key = Base64.getMimeDecoder().decode(block.group(2));
        byte[] pkcs8 = block.group(1) == null ? key : wrap(key, certified);
        return KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    }

    /** Wraps a key in a PrivateKeyInfo (RFC 5208): version 0, the algorithm, the key. */
    private static byte[] wrap(byte[] key, PublicKey certified) {
        byte[] version = {0x02, 0x01, 0x00};
        return element(SEQUENCE, version, algorithm(certified), element(OCTET_STRING, key));
    }

    /** The first element of a SubjectPublicKeyInfo; for RSA and named curves its length takes one byte. */
    private static byte[] algorithm(PublicKey key) {
        byte[] info = key.getEncoded();
        int start = 2 + ((info[1] & LONG_LENGTH) == 0 ? 0 : info[1] & (LONG_LENGTH - 1));
        return Arrays.copyOfRange(info, start, start + 2 + info[start + 1]);
    }

    private static byte[] element(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < LONG_LENGTH) {
            out.write(length);
        } else {
            byte[] digits = BigInteger.valueOf(length).toByteArray();
            int sign = digits[0] == 0 ? 1 : 0;
            out.write(LONG_LENGTH + digits.length - sign);
            out.write(digits, sign, digits.length - sign);
        }
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
