package io.timecoin.cli;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How the user's shell reaches the programs that messages suggest: by name if they are in its PATH, and otherwise by a
 * path such as {@code ./timenet}.
 */
public record ProgramPaths(String timenet, String timeCli) {
    /** Both programs are in the PATH. */
    public static final ProgramPaths IN_PATH = new ProgramPaths("timenet", "time-cli");

    /**
     * These tell a command from prose, as in "another timenet is building" and "kind cluster timenet with one node".
     */
    private static final List<String> TIMENET_COMMANDS =
            List.of(
                    """
                    up join endorse plan status console upgrade pause resume promote rollback wait history recover logs report
                    restore kill stop start node down ls faucet compose load check image test sim bench release --help\
                    """
                            .split("\\s+", -1));

    /** A program that has no folder yet, and is not named as the cause of a state, as in "stopped by timenet stop". */
    private static final Pattern SUGGESTED =
            Pattern.compile(
                    "(?<![\\w/.=-]| by )(?:timenet(?= (?:%s)\\b)|time-cli(?= [a-z-]))"
                            .formatted(String.join("|", TIMENET_COMMANDS)));

    /** Returns what the launcher has found out. */
    static ProgramPaths ofProcess() {
        return new ProgramPaths(
                System.getProperty("timenet.typed", IN_PATH.timenet),
                System.getProperty("time-cli.typed", IN_PATH.timeCli));
    }

    /** Returns the message with commands that can be pasted. Applying it again changes nothing. */
    public String apply(String message) {
        return SUGGESTED
                .matcher(message)
                .replaceAll(
                        found -> Matcher.quoteReplacement(quoted(found.group().equals("timenet") ? timenet : timeCli)));
    }

    /** Only the folder is quoted, so that the command is still found as a {@link PrintedCommand}. */
    private static String quoted(String path) {
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? path : PrintedCommand.quote(path.substring(0, slash)) + path.substring(slash);
    }
}
