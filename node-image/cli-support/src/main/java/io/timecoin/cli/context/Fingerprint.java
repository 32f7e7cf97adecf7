package io.timecoin.cli.context;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Hashes the names, sizes and modification times of files, as the JVM does to validate the jars of a cache. */
public final class Fingerprint {
    /** Hex digits: enough for the builds of one machine. */
    private static final int DIGITS = 12;

    private Fingerprint() {}

    /**
     * Computes the fingerprint.
     *
     * @param others additional strings to include
     */
    public static String of(List<Path> files, List<String> others) throws IOException {
        StringBuilder content = new StringBuilder();
        for (Path file : files) {
            content.append(file.getFileName()).append(' ');
            if (Files.exists(file)) {
                content.append(Files.size(file)).append(' ').append(Files.getLastModifiedTime(file));
            }
            content.append('\n');
        }
        others.forEach(text -> content.append(text).append('\n'));
        return Sha256.hash(Bytes.utf8(content.toString())).toHex().substring(0, DIGITS);
    }
}
