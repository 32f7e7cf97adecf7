package io.timecoin.timenet.local.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Extracts the reason for a node's exit from the end of its log. */
public final class NodeFailure {
    /** The prefix of a node's fatal error line, which continuation lines may follow. */
    private static final String REASON = "time-node: ";

    /** Matches the lines of a JVM crash report to skip; those with two spaces after the # state the cause. */
    private static final Pattern CRASH = Pattern.compile("#(?!  \\S).*");

    /** The number of bytes to search at the end of the log. */
    private static final int TAIL = 1 << 14;

    /** The maximum length of the reason, in characters. */
    private static final int MAX_LENGTH = 400;

    private NodeFailure() {}

    /** Returns the reason as a single line. */
    public static String of(Path log) {
        List<String> lines =
                tail(log)
                        .lines()
                        .filter(line -> !line.isBlank() && !CRASH.matcher(line).matches())
                        .toList();
        String words =
                IntStream.iterate(lines.size() - 1, i -> i >= 0, i -> i - 1)
                        .filter(i -> lines.get(i).startsWith(REASON))
                        .mapToObj(i -> String.join(" ", lines.subList(i, lines.size())))
                        .findFirst()
                        .orElseGet(() -> lastUnindentedLine(lines))
                        .replaceAll("\\s+", " ")
                        .replaceFirst("^(" + REASON + "|# )", "");
        return words.length() <= MAX_LENGTH ? words : words.substring(0, MAX_LENGTH) + "…";
    }

    /** Skips stack trace lines, which are indented. */
    private static String lastUnindentedLine(List<String> lines) {
        return lines.stream()
                .filter(line -> !Character.isWhitespace(line.charAt(0)))
                .reduce((_, last) -> last)
                .orElse("the log is empty");
    }

    private static String tail(Path log) {
        if (!Files.exists(log)) {
            return "";
        }
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            byte[] end = new byte[(int) Math.min(TAIL, file.length())];
            file.seek(file.length() - end.length);
            file.readFully(end);
            return new String(end, StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            return "its log cannot be read: " + unreadable.getMessage();
        }
    }
}
