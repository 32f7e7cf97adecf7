package io.timecoin.operator.controller.objectstore;

import io.timecoin.operator.controller.objectstore.S3Failures.Operation;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.NonRetryableException;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/** The objects below a {@link Location}'s prefix. A failed request throws {@link ObjectStoreException}. */
record Bucket(Location location, S3Client client) implements AutoCloseable {
    /** Sockets have no write timeout, so an upload gets this time, and more for its size. */
    private static final Duration PUT_TIMEOUT = Duration.ofMinutes(2);

    private static final long SLOWEST_BYTES_PER_SECOND = 100_000;
    private static final int BUFFER_BYTES = 1 << 16;

    /**
     * @param modified by the store's clock
     */
    record Listed(long bytes, Instant modified) {}

    static Bucket open(Location location) {
        return new Bucket(location, S3Clients.create(location));
    }

    /** Returns the names of the folders in a folder, which is empty or ends in a slash. */
    List<String> folders(String folder) {
        String prefix = key(folder);
        return call(
                Operation.LIST,
                folder,
                () ->
                        client
                                .listObjectsV2Paginator(
                                        list -> list.bucket(location.bucket()).prefix(prefix).delimiter("/"))
                                .commonPrefixes()
                                .stream()
                                .map(found -> found.prefix().substring(prefix.length(), found.prefix().length() - 1))
                                .toList());
    }

    /** Returns all objects below a folder, by their relative names. */
    Map<String, Listed> objects(String folder) {
        Map<String, Listed> objects = new HashMap<>();
        forEach(folder, objects::put);
        return objects;
    }

    /** Like {@link #objects}, with one page of the listing in memory. */
    void forEach(String folder, BiConsumer<String, Listed> action) {
        String prefix = key(folder);
        try {
            for (S3Object object :
                    client.listObjectsV2Paginator(list -> list.bucket(location.bucket()).prefix(prefix)).contents()) {
                action.accept(
                        object.key().substring(prefix.length()), new Listed(object.size(), object.lastModified()));
            }
        } catch (SdkException e) {
            throw S3Failures.explain(location, Operation.LIST, folder, e);
        }
    }

    /**
     * Whether an object exists with that size. It lists, because a missing object can look like a missing permission.
     */
    boolean has(String name, long bytes) {
        Listed listed = objects(name).get("");
        return listed != null && listed.bytes() == bytes;
    }

    void put(String name, Path file) throws IOException {
        put(name, RequestBody.fromFile(file));
    }

    void put(String name, byte[] content) throws IOException {
        put(name, RequestBody.fromBytes(content));
    }

    /**
     * Sends Content-MD5, the one checksum that every store verifies. A name always gets the same content, so a locked
     * object counts as written: by an attempt whose response was lost, or by a concurrent upload.
     */
    private void put(String name, RequestBody body) throws IOException {
        String md5 = Md5Utils.md5AsBase64(body.contentStreamProvider().newStream());
        Duration timeout =
                PUT_TIMEOUT.plusSeconds(body.optionalContentLength().orElseThrow() / SLOWEST_BYTES_PER_SECOND);
        PutObjectRequest request =
                PutObjectRequest.builder()
                        .bucket(location.bucket())
                        .key(key(name))
                        .contentMD5(md5)
                        .overrideConfiguration(call -> call.apiCallAttemptTimeout(timeout))
                        .build();
        try {
            client.putObject(request, body);
        } catch (SdkException e) {
            if (!S3Failures.isLocked(e)) {
                throw S3Failures.explain(location, Operation.WRITE, name, e);
            }
        }
    }

    /** Reads a range of an object, which must not be empty and must start within it. */
    byte[] read(String name, long offset, int length) {
        String range = "bytes=%s-%s".formatted(offset, offset + length - 1);
        return call(
                Operation.READ,
                name,
                () ->
                        client.getObjectAsBytes(get -> get.bucket(location.bucket()).key(key(name)).range(range))
                                .asByteArrayUnsafe());
    }

    /** Streams an object into a file, and starts over if the connection breaks. */
    void download(String name, Path file) {
        call(
                Operation.READ,
                name,
                () ->
                        client.getObject(
                                get -> get.bucket(location.bucket()).key(key(name)),
                                (response, in) -> save(in, response.contentLength(), file)));
    }

    private static Path save(InputStream in, long bytes, Path file) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try (OutputStream out = Files.newOutputStream(file)) {
            for (long left = bytes; left > 0; ) {
                int length = receive(in, buffer);
                out.write(buffer, 0, length);
                left -= length;
            }
            return file;
        } catch (IOException e) {
            throw NonRetryableException.create("cannot write " + file, ObjectStoreException.ofLocalFile(e));
        }
    }

    private static int receive(InputStream in, byte[] buffer) {
        try {
            int length = in.read(buffer);
            if (length < 0) {
                throw RetryableException.create("the response ended early");
            }
            return length;
        } catch (IOException e) {
            throw RetryableException.create("the response broke off", e);
        }
    }

    /**
     * Deletes one object; some stores lack bulk deletion, or reject its checksum.
     *
     * @return whether the object is gone, also if it never existed; false while a lock protects it
     */
    boolean delete(String name) {
        try {
            client.deleteObject(delete -> delete.bucket(location.bucket()).key(key(name)));
            return true;
        } catch (SdkException e) {
            if (S3Failures.isMissing(e)) {
                return true;
            }
            if (S3Failures.isLocked(e)) {
                return false;
            }
            throw S3Failures.explain(location, Operation.DELETE, name, e);
        }
    }

    private String key(String name) {
        return location.prefix() + name;
    }

    private <T> T call(Operation operation, String name, Supplier<T> request) {
        try {
            return request.get();
        } catch (SdkException e) {
            throw S3Failures.explain(location, operation, name, e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
