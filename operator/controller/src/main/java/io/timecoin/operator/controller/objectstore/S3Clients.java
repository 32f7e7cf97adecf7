package io.timecoin.operator.controller.objectstore;

import io.timecoin.api.text.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Configures the S3 client so that Amazon S3 and compatible stores accept its requests. */
final class S3Clients {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** How long a store may stay silent; it may sync a whole object to disk before it responds. */
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

    /** Attempts of one request, with backoff. The Job retries the whole transfer. */
    private static final int MAX_ATTEMPTS = 5;

    /** Smaller objects are sent without asking first, which saves a round trip and keeps a refusal's error code. */
    private static final long EXPECT_CONTINUE_BYTES = 128 << 10;

    /** Stores without regions expect this one in signatures. */
    private static final Region DEFAULT_REGION = Region.US_EAST_1;

    private S3Clients() {}

    static S3Client create(Location location) {
        location.proxy().ifPresent(EgressProxy::install);
        UrlConnectionHttpClient.Builder http =
                UrlConnectionHttpClient.builder().connectionTimeout(CONNECT_TIMEOUT).socketTimeout(READ_TIMEOUT);
        location.ca().map(S3Clients::trust).ifPresent(managers -> http.tlsTrustManagersProvider(() -> managers));
        S3ClientBuilder builder =
                S3Client.builder()
                        .httpClientBuilder(http)
                        .credentialsProvider(checked(DefaultCredentialsProvider.builder().build()))
                        .region(region(location))
                        .forcePathStyle(location.forcePathStyle())
                        // Many stores reject the SDK's checksum trailers and chunked uploads.
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                        .serviceConfiguration(s3 ->
                                s3.chunkedEncodingEnabled(false).expectContinueThresholdInBytes(EXPECT_CONTINUE_BYTES))
                        .overrideConfiguration(client ->
                                client.retryStrategy(
                                        AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                                .maxAttempts(MAX_ATTEMPTS)
                                                .build()));
        location.endpoint().ifPresent(builder::endpointOverride);
        return builder.build();
    }

    private static Region region(Location location) {
        return location.region()
                .or(() -> Optional.ofNullable(System.getenv("AWS_REGION")))
                .filter(name -> !name.isBlank())
                .map(Region::of)
                .orElse(DEFAULT_REGION);
    }

    /** Resolves the credentials once in advance, to tell their absence from a failure of the store. */
    static AwsCredentialsProvider checked(AwsCredentialsProvider provider) {
        try {
            AwsCredentials found = provider.resolveCredentials();
            if (!found.accessKeyId().matches("\\p{Graph}+")) {
                throw new ObjectStoreException(
                        "AWS_ACCESS_KEY_ID has spaces or control characters: correct the credentials Secret");
            }
            // The HTTP client would quote a header that it refuses.
            if (found instanceof AwsSessionCredentials session && !Secrets.fitsHeader(session.sessionToken())) {
                throw new ObjectStoreException(
                        "AWS_SESSION_TOKEN is not one line of printable ASCII: correct the credentials Secret");
            }
            return provider;
        } catch (SdkException e) {
            throw new ObjectStoreException(
                    System.getenv("AWS_ROLE_ARN") == null
                            ? "found no credentials for the object store: provide a Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or a service account with an AWS workload identity. Those of other clouds do not work: use their HMAC keys"
                            : "cannot assume the role %s: check its trust policy, and that the Pod can reach STS, directly or through the proxy"
                                    .formatted(System.getenv("AWS_ROLE_ARN")),
                    e);
        }
    }

    static TrustManager[] trust(Path bundle) {
        try (InputStream in = Files.newInputStream(bundle)) {
            KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
            authorities.load(null, null);
            for (Certificate certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                authorities.setCertificateEntry("ca-" + authorities.size(), certificate);
            }
            if (authorities.size() == 0) {
                throw new CertificateException("it has no certificate");
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(authorities);
            return factory.getTrustManagers();
        } catch (IOException | GeneralSecurityException e) {
            throw new ObjectStoreException(
                    "cannot read the CA bundle %s (%s): provide certificates in PEM format".formatted(bundle, e), e);
        }
    }
}
