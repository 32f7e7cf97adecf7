package io.timecoin.node.store.error;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;

/** Describes file system errors, for which Java's own message is often just the path. */
public final class FileErrors {
    private FileErrors() {}

    /** Returns a sentence fragment with the error and the path. */
    public static String describe(IOException error) {
        return switch (error) {
            case AccessDeniedException denied -> "no permission for " + denied.getFile();
            case FileAlreadyExistsException exists -> exists.getFile() + " already exists";
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            default -> String.valueOf(error.getMessage());
        };
    }
}
