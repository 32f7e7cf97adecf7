package io.timecoin.operator.controller.objectstore;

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

    /** How many backups an upload retains, including the new one; required. */
    public static final String KEEP = "--keep";

    /** The genesis file of the chain to download. */
    public static final String GENESIS = "--genesis";

    /** Replaces {@link #GENESIS} for a network that joined by the hash. */
    public static final String GENESIS_HASH = "--genesis-hash";

    /** The backup to download, instead of the newest. */
    public static final String FOLDER = "--folder";

    private ObjectStoreCommand() {}
}
