package io.timecoin.node.rpc.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** A certificate chain with its private key, ready to serve TLS 1.2 and 1.3. */
public final class ServerCertificate {
    /** Sessions kept for resumption: about one per connection that may be open. */
    private static final int CACHED_SESSIONS = 256;

    private final SslContext context;
    private final Instant validFrom;
    private final Instant expiry;

    private ServerCertificate(SslContext context, Instant validFrom, Instant expiry) {
        this.context = context;
        this.validFrom = validFrom;
        this.expiry = expiry;
    }

    /**
     * Reads the two entries of a Kubernetes TLS Secret.
     *
     * @param chain PEM certificates, the server's own first
     * @param key its unencrypted PEM key: PKCS #8, PKCS #1 or SEC 1
     * @throws IllegalArgumentException if either cannot be read, or they do not belong together
     */
    public static ServerCertificate parse(String chain, String key) {
        List<X509Certificate> certificates = certificates(chain);
        X509Certificate own = certificates.getFirst();
        try {
            PrivateKey privateKey = PemKey.parse(key, own.getPublicKey());
            if (!isPair(privateKey, own.getPublicKey())) {
                throw new IllegalArgumentException("the private key does not belong to the first certificate");
            }
            SslContext context =
                    SslContextBuilder.forServer(privateKey, certificates)
                            .sslProvider(SslProvider.JDK)
                            .protocols("TLSv1.3", "TLSv1.2")
                            .sessionCacheSize(CACHED_SESSIONS)
                            .build();
            return new ServerCertificate(context, own.getNotBefore().toInstant(), own.getNotAfter().toInstant());
        } catch (GeneralSecurityException | SSLException e) {
            throw new IllegalArgumentException(
                    "the private key cannot be used with the certificate: " + e.getMessage(), e);
        }
    }

    private static List<X509Certificate> certificates(String pem) {
        try {
            List<X509Certificate> chain =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(pem.getBytes(US_ASCII)))
                            .stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            if (chain.isEmpty()) {
                throw new CertificateException("the file is empty");
            }
            return chain;
        } catch (CertificateException e) {
            throw new IllegalArgumentException("no PEM certificate: " + e.getMessage(), e);
        }
    }

    private static boolean isPair(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
        Signature signature =
                Signature.getInstance(
                        switch (certified.getAlgorithm()) {
                            case "RSA" -> "SHA256withRSA";
                            case "EC" -> "SHA256withECDSA";
                            default -> certified.getAlgorithm();
                        });
        signature.initSign(key);
        signature.update(certified.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        signature.update(certified.getEncoded());
        try {
            return signature.verify(signed);
        } catch (SignatureException keyOfAnotherSize) {
            return false;
        }
    }

    /** Returns the expiry of the leaf certificate. */
    public Instant expiry() {
        return expiry;
    }

    /** Returns why clients would reject the certificate at this time: expired or not yet valid. */
    public Optional<String> problemAt(Instant now) {
        if (now.isAfter(expiry)) {
            return Optional.of("the certificate expired at " + expiry);
        }
        return now.isBefore(validFrom)
                ? Optional.of("the certificate is not valid before " + validFrom)
                : Optional.empty();
    }

    /** Returns a handler that serves TLS if a connection starts with a TLS record, and plaintext otherwise. */
    public OptionalSslHandler newHandler() {
        return new OptionalSslHandler(context);
    }
}
