package io.timecoin.operator.controller.objectstore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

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
            return words.getFirst().equals(UPLOAD)
                    ? parse(new UploadCommand(), words).run()
                    : parse(new DownloadCommand(), words).run();
        } catch (IOException | UncheckedIOException e) {
            throw ObjectStoreException.ofLocalFile(e);
        }
    }

    /** Fills the annotated fields of {@code command} from the words after the command's name. */
    static <T> T parse(T command, List<String> words) {
        try {
            new CommandLine(command).setExpandAtFiles(false).parseArgs(words.stream().skip(1).toArray(String[]::new));
            return command;
        } catch (ParameterException e) {
            throw new ObjectStoreException(words.getFirst() + ": " + e.getMessage(), e);
        }
    }
}
