package io.timecoin.operator.controller.objectstore;

import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** Explains a failed request. It quotes a store's error code but not its text, which may repeat a credential. */
final class S3Failures {
    private static final String CREDENTIALS =
            "rejected the credentials (%s): check AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";
    private static final String DENIED =
            "denied access (%s): allow s3:ListBucket and s3:GetObject, and for backups s3:PutObject and s3:DeleteObject";
    private static final String FULL = "is full (%s): free space, raise the bucket's quota, or keep fewer backups";
    private static final String REGION = "has the bucket in another region (%s): set the region";

    /**
     * The codes of Google Cloud Storage (two), Cloudflare R2 and Alibaba OSS. Amazon's Object Lock keeps a version
     * instead.
     */
    private static final Set<String> LOCKED =
            Set.of("RetentionPolicyNotMet", "ObjectUnderActiveHold", "ObjectLockedByBucketPolicy", "FileImmutable");

    enum Operation {
        LIST,
        READ,
        WRITE,
        DELETE
    }

    private S3Failures() {}

    /** Whether a lock forbids replacing or deleting an object, as opposed to a missing permission. */
    static boolean isLocked(SdkException failure) {
        return code(failure).filter(LOCKED::contains).isPresent();
    }

    /** Whether the bucket exists but the object does not. */
    static boolean isMissing(SdkException failure) {
        return code(failure).filter("NoSuchKey"::equals).isPresent();
    }

    private static Optional<String> code(SdkException failure) {
        return failure instanceof AwsServiceException refusal
                ? Optional.ofNullable(refusal.awsErrorDetails()).map(AwsErrorDetails::errorCode)
                : Optional.empty();
    }

    /** Explains why an operation on the object or folder of that name failed. */
    static ObjectStoreException explain(Location location, Operation operation, String name, SdkException failure) {
        List<Throwable> causes = new ArrayList<>();
        for (Throwable link = failure; link != null; link = link.getCause()) {
            // The SDK wraps what the consumer of a response throws.
            if (link instanceof ObjectStoreException explained) {
                return explained;
            }
            causes.add(link);
        }
        String cause =
                failure instanceof AwsServiceException refusal
                        ? refused(refusal, operation == Operation.WRITE)
                        : unanswered(causes);
        return new ObjectStoreException(
                "cannot %s %s: %s %s"
                        .formatted(
                                operation.name().toLowerCase(Locale.ROOT),
                                location.url(name),
                                location.server(),
                                cause),
                failure);
    }

    private static String refused(AwsServiceException refusal, boolean isWrite) {
        Optional<String> code = code(refusal);
        int status = refusal.statusCode();
        // The JDK's client discards the body of a response to "Expect: 100-continue".
        if (isWrite && code.isEmpty() && (status == 400 || status == 403)) {
            return "refused the object (HTTP %s): check whether the bucket is full or over its quota, and that s3:PutObject is allowed"
                    .formatted(status);
        }
        return code.flatMap(S3Failures::ofCode)
                .orElseGet(() -> ofStatus(status))
                .formatted(code.orElse("HTTP " + status));
    }

    private static Optional<String> ofCode(String code) {
        return switch (code) {
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "InvalidToken", "InvalidTokenId", "ExpiredToken" ->
                    Optional.of(CREDENTIALS);
            case "NoSuchBucket" -> Optional.of("has no such bucket (%s): create it, or correct the url");
            case "NoSuchKey" -> Optional.of("no longer has the object (%s): try again");
            case "AuthorizationHeaderMalformed", "IllegalLocationConstraintException", "InvalidRegion" ->
                    Optional.of(REGION);
            case "SecondLevelDomainForbidden", "PathStyleDomainForbidden" ->
                    Optional.of("refuses path-style URLs (%s): set forcePathStyle to false");
            case "RequestTimeTooSkewed" ->
                    Optional.of("has a different time (%s): correct the clock of this host or of the store");
            case "QuotaExceeded", "XMinioAdminBucketQuotaExceeded" -> Optional.of(FULL);
            default -> Optional.empty();
        };
    }

    private static String ofStatus(int status) {
        return switch (status) {
            case 301, 307 -> REGION;
            case 401 -> CREDENTIALS;
            case 403 -> DENIED;
            case 407 -> "needs a login at the proxy (%s): check proxy.credentialsSecret";
            case 507 -> FULL;
            default -> "refused the request (%s): check the endpoint, and the store's free space and log";
        };
    }

    private static String unanswered(List<Throwable> causes) {
        String text;
        if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
            text = "has an untrusted certificate (%s): provide its CA, and use a host name that the certificate has";
        } else if (causes.stream().anyMatch(SSLException.class::isInstance)) {
            text = "failed at TLS (%s): check the endpoint's scheme and port";
        } else if (String.valueOf(causes.getLast().getMessage()).contains("tunnel through proxy")) {
            text = "is blocked by the proxy (%s): check that it allows the store's host, and proxy.credentialsSecret";
        } else {
            text = "is unreachable or broke off (%s): check the endpoint, DNS, network policies and the store's log";
        }
        Throwable root = causes.getLast();
        return text.formatted(root.getClass().getSimpleName() + ": " + root.getMessage());
    }
}
