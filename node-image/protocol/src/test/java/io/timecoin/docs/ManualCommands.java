package io.timecoin.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Extracts a program's commands from the manual, from both code blocks and inline code. */
public final class ManualCommands {
    /** The manual's placeholder for a number. */
    private static final Pattern NUMBER = Pattern.compile("\\b[A-Z]\\b");

    /** A dedicated test runs this page from start to finish. */
    private static final String TOUR = "tour.md";

    /** The placeholder for any subcommand. */
    private static final String ANY = "COMMAND";

    private ManualCommands() {}

    /**
     * A command in the manual.
     *
     * @param words the arguments after the program name, including the optional ones in brackets
     * @param isWhole whether the command is complete; a sentence may give only its name
     */
    public record Written(String page, List<String> words, boolean isWhole) {}

    /** Returns every documented command of a program, such as {@code time-cli}. */
    public static List<Written> of(Path project, String program) throws IOException {
        Pattern line =
                Pattern.compile("(?m)^(?: {4}(?:\\$ )?(?:sudo )?(?:\\S*/)?|\\./)" + program + " (.*?)(?:\\s+#.*)?$");
        Pattern span = Pattern.compile("`(?:\\./)?" + program + " ([^`\n]+)`");
        List<Written> commands = new ArrayList<>();
        for (Path page : pages(project)) {
            String text = Files.readString(page);
            String name = project.relativize(page).toString();
            line.matcher(text)
                    .results()
                    .flatMap(ManualCommands::each)
                    .forEach(command -> commands.add(new Written(name, words(command), true)));
            span.matcher(text)
                    .results()
                    .flatMap(ManualCommands::each)
                    .forEach(command -> commands.add(written(name, command)));
        }
        return commands.stream().filter(command -> !command.words().contains(ANY)).toList();
    }

    /** A command mentioned in a sentence or table. */
    public static Written written(String page, String command) {
        return new Written(page, words(command), false);
    }

    private static List<Path> pages(Path project) throws IOException {
        try (Stream<Path> docs = Files.walk(project.resolve("docs"))) {
            return Stream.concat(
                            docs.filter(file -> file.toString().endsWith(".md")).filter(file -> !file.endsWith(TOUR)),
                            Stream.of("README.md", "node-image/FAULTS.md").map(project::resolve))
                    .toList();
        }
    }

    /** One line may list several commands, separated by commas. */
    private static Stream<String> each(MatchResult found) {
        return Arrays.stream(found.group(1).split(", "));
    }

    private static List<String> words(String command) {
        String typed =
                command.replaceAll("[\\[\\]]", "").replaceAll("\\$\\([^)]*\\)", "RESULT").replaceAll(" [<>|].*", "");
        String plain = NUMBER.matcher(typed).replaceAll("1");
        return List.of(plain.strip().split("\\s+"));
    }
}
