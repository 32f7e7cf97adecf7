package io.timecoin.operator.controller.objectstore;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.DeleteObjectRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * One bucket in memory, with its own clock, that obeys the {@link BucketContract}. Like Google Cloud Storage it refuses
 * to delete a missing key, and can lock objects for a period.
 */
final class FakeStore implements S3Client {
    private final NavigableMap<String, byte[]> contents = new TreeMap<>();
    private final NavigableMap<String, Instant> written = new TreeMap<>();
    private final Duration lock;
    private Instant now = Instant.parse("2026-11-01T03:00:00Z");
    private Consumer<String> observer = _ -> {};

    FakeStore(Duration lock) {
        this.lock = lock;
    }

    static AwsServiceException refusal(int status, String code) {
        return S3Exception.builder()
                .statusCode(status)
                .awsErrorDetails(AwsErrorDetails.builder().errorCode(code).build())
                .build();
    }

    Bucket bucket() {
        return new Bucket(
                Location.parse(
                        "s3://backups", Optional.empty(), Optional.empty(), Optional.empty(), false, Optional.empty()),
                this);
    }

    /**
     * Reports each request as "PUT key" and so on, and a write again as "DONE key". What the observer throws fails it.
     */
    void observe(Consumer<String> requests) {
        observer = requests;
    }

    /** Makes requests that the observer does not hear of. */
    <T> T unobserved(Callable<T> requests) {
        Consumer<String> paused = observer;
        observer = _ -> {};
        try {
            return requests.call();
        } catch (Exception e) {
            throw new AssertionError(e);
        } finally {
            observer = paused;
        }
    }

    Instant advance(Duration time) {
        now = now.plus(time);
        return now;
    }

    List<String> keys() {
        return List.copyOf(contents.keySet());
    }

    byte[] content(String key) {
        return Optional.ofNullable(contents.get(key)).orElseThrow(() -> refusal(404, "NoSuchKey"));
    }

    @Override
    public ListObjectsV2Response listObjectsV2(ListObjectsV2Request request) {
        String prefix = request.prefix();
        observer.accept("LIST " + prefix);
        List<S3Object> objects = new ArrayList<>();
        Set<CommonPrefix> folders = new LinkedHashSet<>();
        for (String key : contents.subMap(prefix, prefix + Character.MAX_VALUE).keySet()) {
            int slash = request.delimiter() == null ? -1 : key.indexOf('/', prefix.length());
            if (slash >= 0) {
                folders.add(CommonPrefix.builder().prefix(key.substring(0, slash + 1)).build());
            } else {
                objects.add(
                        S3Object.builder()
                                .key(key)
                                .size((long) content(key).length)
                                .lastModified(written.get(key))
                                .build());
            }
        }
        return ListObjectsV2Response.builder().contents(objects).commonPrefixes(folders).build();
    }

    @Override
    public PutObjectResponse putObject(PutObjectRequest request, RequestBody body) {
        observer.accept("PUT " + request.key());
        requireUnlocked(request.key());
        try (InputStream in = body.contentStreamProvider().newStream()) {
            contents.put(request.key(), in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        written.put(request.key(), advance(Duration.ofMillis(1)));
        observer.accept("DONE " + request.key());
        return PutObjectResponse.builder().build();
    }

    @Override
    public <T> T getObject(GetObjectRequest request, ResponseTransformer<GetObjectResponse, T> transformer) {
        observer.accept("GET " + request.key());
        byte[] content = content(request.key());
        if (request.range() != null) {
            String[] range = request.range().split("[=-]", -1);
            int end = Math.min(content.length, Integer.parseInt(range[2]) + 1);
            content = Arrays.copyOfRange(content, Integer.parseInt(range[1]), end);
        }
        try {
            return transformer.transform(
                    GetObjectResponse.builder().contentLength((long) content.length).build(),
                    AbortableInputStream.create(new ByteArrayInputStream(content)));
        } catch (Exception e) {
            throw SdkClientException.create("cannot consume the response", e);
        }
    }

    @Override
    public DeleteObjectResponse deleteObject(DeleteObjectRequest request) {
        observer.accept("DELETE " + request.key());
        requireUnlocked(request.key());
        written.remove(request.key());
        if (contents.remove(request.key()) == null) {
            throw refusal(404, "NoSuchKey");
        }
        observer.accept("DONE " + request.key());
        return DeleteObjectResponse.builder().build();
    }

    private void requireUnlocked(String key) {
        if (written.getOrDefault(key, Instant.MIN).plus(lock).isAfter(now)) {
            throw refusal(403, "RetentionPolicyNotMet");
        }
    }

    @Override
    public String serviceName() {
        return SERVICE_NAME;
    }

    @Override
    public void close() {}
}
