package io.timecoin.operator.controller.objectstore;

import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** Explains a failed request. It quotes a store's error code but not its text, which may repeat a credential. */
final class S3Failures {
    private static final String CREDENTIALS =
            "rejected the credentials (%s): check AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";
    private static final String DENIED =
            "denied access (%s): allow s3:ListBucket and s3:GetObject, and for backups s3:PutObject and s3:DeleteObject";
    private static final String FULL =
            "is full (%s): free space, raise the bucket's quota, or keep fewer backups";
    private static final String REGION = "has the bucket in another region (%s): set the region";

    private S3Failures() {}

    /** @param action what failed, such as "write s3://bucket/key" */
    static ObjectStoreException explain(Location location, String action, SdkException failure) {
        String cause =
                failure instanceof AwsServiceException refusal
                        ? refused(refusal)
                        : unanswered(failure);
        return new ObjectStoreException(
                "cannot %s: %s %s".formatted(action, location.server(), cause), failure);
    }

    private static String refused(AwsServiceException refusal) {
        String code =
                refusal.awsErrorDetails() == null || refusal.awsErrorDetails().errorCode() == null
                        ? "HTTP " + refusal.statusCode()
                        : refusal.awsErrorDetails().errorCode();
        String text =
                switch (code) {
                    case "InvalidAccessKeyId",
                            "SignatureDoesNotMatch",
                            "InvalidToken",
                            "InvalidTokenId",
                            "ExpiredToken" ->
                            CREDENTIALS;
                    case "NoSuchBucket" -> "has no such bucket (%s): create it, or correct the url";
                    case "NoSuchKey" -> "no longer has the object (%s): try again";
                    case "AuthorizationHeaderMalformed",
                            "IllegalLocationConstraintException",
                            "InvalidRegion" ->
                            REGION;
                    case "RequestTimeTooSkewed" ->
                            "has a different time (%s): correct the clock of this host or of the store";
                    case "QuotaExceeded", "XMinioAdminBucketQuotaExceeded" -> FULL;
                    default ->
                            switch (refusal.statusCode()) {
                                case 301, 307 -> REGION;
                                case 401 -> CREDENTIALS;
                                case 403 -> DENIED;
                                case 507 -> FULL;
                                default ->
                                        "refused the request (%s): check the endpoint, and the store's free space and log";
                            };
                };
        return text.formatted(code);
    }

    private static String unanswered(SdkException failure) {
        List<Throwable> causes =
                Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause).toList();
        String text;
        if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
            text =
                    "has an untrusted certificate (%s): provide its CA, and use a host name that the certificate has";
        } else if (causes.stream().anyMatch(SSLException.class::isInstance)) {
            text = "failed at TLS (%s): check the endpoint's scheme and port";
        } else {
            text =
                    "is unreachable or broke off (%s): check the endpoint, DNS, network policies and the store's log";
        }
        Throwable root = causes.getLast();
        return text.formatted(root.getClass().getSimpleName() + ": " + root.getMessage());
    }
}
