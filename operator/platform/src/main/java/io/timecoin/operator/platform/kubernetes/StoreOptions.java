package io.timecoin.operator.platform.kubernetes;

/** The arguments with which a Pod has the operator's image reach an object store, and download a backup. */
public final class StoreOptions {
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

    /** The genesis hash of the chain to download. */
    public static final String GENESIS_HASH = "--genesis-hash";

    /** The backup to download, instead of the newest. */
    public static final String FOLDER = "--folder";

    /** Where the log of a continuous backup is to end, instead of at its newest entry. */
    public static final String LAST_ENTRY = "--last-entry";

    /**
     * The name of the network, for {@code time-node check-backup}. It finds the chain if no genesis is named, and the
     * download then includes the genesis and the encrypted keys.
     */
    public static final String NETWORK = "--network";

    /** Downloads nothing, and prints {@link #LAST_ENTRY} with the newest entry that a download would take. */
    public static final String ONLY_FIND = "--only-find";

    private StoreOptions() {}
}
