package io.timecoin.timenet.local.process;

import io.timecoin.operator.platform.NodeError;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the reason for a node's exit from the end of its log. */
public final class NodeFailure {
    /** The number of bytes to search at the end of the log. */
    private static final int TAIL = 1 << 14;

    private NodeFailure() {}

    /** Returns why a masternode's latest process ended. Its log may still hold the error of an earlier one. */
    public static String of(NodeFolder node) {
        return of(node.log(), node.logOffset());
    }

    /** Returns the reason after this byte offset of a log, as a single line. */
    static String of(Path log, long offset) {
        String output = tail(log, offset);
        return NodeError.lastIn(output).orElse(output.isBlank() ? "the log is empty" : "the log names no error");
    }

    /** Returns the end of a log, but nothing before the given byte offset. */
    static String tail(Path log, long offset) {
        if (!Files.exists(log)) {
            return "";
        }
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long length = file.length();
            byte[] end = new byte[Math.clamp(length - offset, 0, TAIL)];
            file.seek(length - end.length);
            file.readFully(end);
            return new String(end, StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            return "its log cannot be read: " + unreadable.getMessage();
        }
    }
}
