package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.timecoin.crds.v1alpha1.ApiBlock;
import org.jspecify.annotations.Nullable;

/** Locates backups in an S3-compatible object store, and names the credentials for it. */
@ApiBlock
public record ObjectStoreSpec(
        @JsonPropertyDescription("Bucket and optional prefix, such as s3://backups/testnet. The bucket must exist.")
                @Required
                @Pattern("^s3://[A-Za-z0-9][-_.A-Za-z0-9]*(/[-_=A-Za-z0-9][-_.=A-Za-z0-9]*)*/?$")
                @Size(max = 512)
                String url,
        @JsonPropertyDescription(
                        "URL of the server, such as https://s3.example:9000, without credentials. Default: Amazon S3.")
                @Pattern(
                        "^https?://([A-Za-z0-9][-.A-Za-z0-9]*|\\[[0-9A-Fa-f:]+\\])(:[0-9]{1,5})?(/[-_.A-Za-z0-9]+)*/?$")
                @Size(max = 512)
                @Nullable String endpoint,
        @JsonPropertyDescription("Region of the bucket. Default: that of the workload identity, or us-east-1.")
                @Pattern("^[-_A-Za-z0-9]+$")
                @Size(max = 63)
                @Nullable String region,
        @JsonPropertyDescription(
                        "Secret with AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and optionally AWS_SESSION_TOKEN. Default: the AWS workload identity of the Pod.")
                @Pattern("^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$")
                @Size(max = 253)
                @Nullable String credentialsSecret,
        @JsonPropertyDescription("Secret with ca.crt, the certificate authorities to trust instead of the public ones.")
                @Pattern("^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$")
                @Size(max = 253)
                @Nullable String caSecret,
        @JsonPropertyDescription(
                        "Service account of the Jobs, for AWS workload identity (IRSA or EKS Pod Identity). Default: that of the pool.")
                @Pattern("^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$")
                @Size(max = 253)
                @Nullable String serviceAccountName,
        @JsonPropertyDescription(
                        "true puts the bucket in the path of URLs, false in the host name (virtual-hosted style). Default: true with an endpoint, false for Amazon S3.")
                @Nullable Boolean forcePathStyle,
        @JsonPropertyDescription("HTTP proxy for requests to the store and to AWS STS. Default: none.")
                @Nullable ProxySpec proxy) {
    public ObjectStoreSpec {
        requireNonNull(url, "objectStore.url");
    }
}
