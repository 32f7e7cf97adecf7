package io.timecoin.cli;

import io.timecoin.api.text.Secrets;
import io.timecoin.node.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads files that users pass to commands, including pipes from process substitution, {@code <(…)}. */
public final class InputFile {
    /** Bytes; the certificate or the genesis of a thousand masternodes is smaller. */
    private static final int MAX_SIZE = 1 << 20;

    private InputFile() {}

    /**
     * Reads a whole file.
     *
     * @throws CommandException if it is unreadable or larger than 1 MiB
     */
    public static byte[] bytes(Path file) throws IOException {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw CommandException.notFound(file + " cannot be read: " + whyUnreadable(file));
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(MAX_SIZE + 1);
            if (content.length > MAX_SIZE) {
                throw CommandException.badInput(file + " is too large: more than 1 MiB");
            }
            return content;
        }
    }

    /**
     * Reads a file as text in any encoding that {@link TextDecoder} detects.
     *
     * @throws CommandException as {@link #bytes} does, or if it is not text
     */
    public static String text(Path file) throws IOException {
        byte[] content = bytes(file);
        return CommandException.validate(file + ": ", () -> TextDecoder.decode(content));
    }

    /**
     * Reads a file that holds a secret, as {@link #text} does.
     *
     * @param what the kind of secret, such as {@code key}
     * @throws CommandException as {@link #text} does, without quoting a secret that was given in place of its file
     */
    public static String secret(Path file, String what) throws IOException {
        refuseSecretInPlaceOf(file, what);
        return text(file);
    }

    /**
     * Checks the name of a secret's file before an error can quote it.
     *
     * @throws CommandException if there is no such file, and the name may be the secret itself
     */
    public static void refuseSecretInPlaceOf(Path file, String what) {
        if (Secrets.isInPlaceOf(file)) {
            throw CommandException.notFound(Secrets.noSuchFile(what));
        }
    }

    private static String whyUnreadable(Path file) {
        if (Files.isDirectory(file)) {
            return "it is a folder";
        }
        return Files.notExists(file) ? "there is no such file" : "permission denied";
    }
}
