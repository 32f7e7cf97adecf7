package io.timecoin.operator.controller.objectstore;

import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** The commands of the operator's image that upload and download backups. */
public final class ObjectStoreCommand {
    /** Uploads the latest backup of the archive directory that follows, then deletes old ones. */
    public static final String UPLOAD = "upload-backup";

    /** Downloads a backup into the directory that follows, for {@code time-node restore}. */
    public static final String DOWNLOAD = "download-backup";

    /** The location, {@code s3://bucket/prefix}; required. */
    public static final String URL = "--url";

    /** The URL of a store other than Amazon S3. */
    public static final String ENDPOINT = "--endpoint";

    /** The bucket's region. */
    public static final String REGION = "--region";

    /** A PEM file with the certificate authorities to trust, instead of the public ones. */
    public static final String CA = "--ca";

    /** Whether URLs have the bucket in the path; by default {@code true} only with an {@link #ENDPOINT}. */
    public static final String FORCE_PATH_STYLE = "--force-path-style";

    /** The URL of an HTTP proxy. */
    public static final String PROXY = "--proxy";

    /** The environment variable with the user name for the {@link #PROXY}. */
    public static final String PROXY_USERNAME = "PROXY_USERNAME";

    /** The environment variable with the password for the {@link #PROXY}. */
    public static final String PROXY_PASSWORD = "PROXY_PASSWORD";

    /** How many backups an upload retains, including the new one; required. */
    public static final String KEEP = "--keep";

    /** The genesis file of the chain to download. */
    public static final String GENESIS = "--genesis";

    /** Replaces {@link #GENESIS} for a network that joined by the hash. */
    public static final String GENESIS_HASH = "--genesis-hash";

    /** The backup to download, instead of the newest. */
    public static final String FOLDER = "--folder";

    private ObjectStoreCommand() {}

    /**
     * Runs {@link #UPLOAD} or {@link #DOWNLOAD}, with credentials from the AWS SDK's default chain.
     *
     * @param words the command, its directory, and options that each have a value
     * @return one line that reports the result
     * @throws ObjectStoreException for any failure
     */
    public static String run(List<String> words) {
        try {
            return words.getFirst().equals(UPLOAD) ? upload(words) : download(words);
        } catch (IOException | UncheckedIOException e) {
            throw ObjectStoreException.ofLocalFile(e);
        }
    }

    private static String upload(List<String> words) throws IOException {
        Arguments arguments = Arguments.parse(words, List.of(KEEP));
        int keep = arguments.keep();
        Location location = arguments.location();
        LocalBackup backup = LocalBackup.latest(arguments.directory());
        try (Bucket bucket = Bucket.open(location)) {
            ChainFolder folder = new ChainFolder(bucket, backup.manifest().genesis());
            return new Upload(folder, backup, Upload.ABANDONED_AFTER).run(Instant.now(), keep);
        }
    }

    private static String download(List<String> words) throws IOException {
        Arguments arguments = Arguments.parse(words, List.of(GENESIS, GENESIS_HASH, FOLDER));
        Hash genesis = arguments.genesis();
        Path target = arguments.directory();
        try (Bucket bucket = Bucket.open(arguments.location())) {
            return new Download(new ChainFolder(bucket, genesis), target).run(arguments.find(FOLDER));
        }
    }
}
