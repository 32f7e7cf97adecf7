package io.timecoin.operator.platform;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds why a node ended in the last part of its output. Every result is one line of bounded length. */
public final class NodeError {
    /** The prefix of a node's fatal error line, which continuation lines may follow. */
    private static final String PREFIX = "time-node: ";

    /** Matches the lines of a JVM crash report to skip; those with two spaces after the # state the cause. */
    private static final Pattern CRASH = Pattern.compile("#(?!  \\S).*");

    /** In characters: enough for a setting, its value and the allowed ones, and short enough for an event. */
    private static final int MAX_LENGTH = 400;

    private static final JsonMapper JSON = new JsonMapper();

    private NodeError() {}

    /** Returns the error that the node printed as it exited, or else the last thing that it or its JVM reported. */
    public static Optional<String> lastIn(String output) {
        return printedIn(output).or(() -> lastReport(lines(output)).map(NodeError::oneLine));
    }

    /** Returns the error that the node printed as it exited; empty if the output is that of another program. */
    static Optional<String> printedIn(String output) {
        List<String> lines = lines(output).stream().filter(line -> !isJson(line)).toList();
        return IntStream.iterate(lines.size() - 1, i -> i >= 0, i -> i - 1)
                .filter(i -> lines.get(i).startsWith(PREFIX))
                .mapToObj(i -> oneLine(String.join(" ", lines.subList(i, lines.size()))))
                .findFirst();
    }

    private static List<String> lines(String output) {
        return output.lines().filter(line -> !line.isBlank() && !CRASH.matcher(line).matches()).toList();
    }

    /** Skips stack trace lines, which are indented. A JSON log that simply stops counts only with its errors. */
    private static Optional<String> lastReport(List<String> lines) {
        List<String> newestFirst = lines.reversed();
        return newestFirst.stream()
                .filter(line -> !Character.isWhitespace(line.charAt(0)))
                .findFirst()
                .filter(line -> !isJson(line))
                .or(() ->
                        newestFirst.stream()
                                .filter(NodeError::isJson)
                                .flatMap(line -> loggedError(line).stream())
                                .findFirst());
    }

    private static boolean isJson(String line) {
        return line.startsWith("{");
    }

    /** Reads a line of {@code log.format: json} or {@code ecs}. */
    private static Optional<String> loggedError(String line) {
        try {
            JsonNode event = JSON.readTree(line);
            String level = event.path("level").asText(event.path("log.level").asText());
            String message = event.path("formattedMessage").asText(event.path("message").asText());
            return level.equals("ERROR") ? Optional.of(message) : Optional.empty();
        } catch (JsonProcessingException cutOff) {
            return Optional.empty();
        }
    }

    private static String oneLine(String text) {
        String words = text.replaceAll("\\s+", " ").replaceFirst("^(" + PREFIX + "|# )", "");
        return words.length() <= MAX_LENGTH ? words : words.substring(0, MAX_LENGTH) + "…";
    }
}
