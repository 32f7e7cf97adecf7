package io.timecoin.operator.controller.objectstore;

import io.timecoin.operator.platform.kubernetes.StoreOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** The commands of the operator's image that upload and download backups. */
public final class ObjectStoreCommand {
    /** Uploads the latest backup of the archive directory that follows, then deletes old ones. */
    public static final String UPLOAD = "upload-backup";

    /** Uploads the blocks and final payments of a mirror continuously. It takes no directory. */
    public static final String UPLOAD_LOG = "upload-log";

    /** The loopback port of that mirror; required. */
    public static final String MIRROR_PORT = "--mirror-port";

    /** The file with the encrypted keys that {@link #UPLOAD_LOG} uploads whenever it changes. */
    public static final String KEYS = "--keys";

    /** How many backups an upload retains, including the new one; required. */
    public static final String KEEP = "--keep";

    /** The genesis file of the chain to download. */
    public static final String GENESIS = "--genesis";

    private ObjectStoreCommand() {}

    /**
     * Runs {@link #UPLOAD}, {@link #UPLOAD_LOG} or {@link StoreOptions#DOWNLOAD}, with credentials from the AWS SDK's
     * default chain.
     *
     * @param words the command, its directory, and options that each have a value
     * @return one line that reports the result
     * @throws ObjectStoreException for any failure
     */
    public static String run(List<String> words) {
        try {
            return switch (words.getFirst()) {
                case UPLOAD -> parse(new UploadCommand(), words).run();
                case UPLOAD_LOG -> parse(new UploadLogCommand(), words).run();
                default -> parse(new DownloadCommand(), words).run();
            };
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
