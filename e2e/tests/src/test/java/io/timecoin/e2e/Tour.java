package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.docs.PageCommand;
import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Types the commands of a page as its reader would, and checks that their output matches the page. */
final class Tour {
    /** The prefix of RPC addresses on the page, which assumes that the first port block is free. */
    private static final String ADDRESS = "127.0.0.1:241";

    /** Output that varies between runs: numbers, durations and hashes. */
    private static final Pattern VARYING = Pattern.compile("\\d+(\\.\\d+)?s?[;,]?|[0-9a-f]{12}");

    private static final String ANYTHING = "…";

    private final ReaderShell shell;
    private final String page;

    /**
     * @param page its path in the project
     */
    Tour(ReaderShell shell, String page) {
        this.shell = shell;
        this.page = page;
    }

    List<PageCommand> commands() throws IOException {
        return PageCommand.of(Launcher.HOME.resolve(page));
    }

    /** Runs the commands in order. The last is the first one that begins with this text. */
    void followThrough(String last) throws IOException {
        List<PageCommand> commands = commands();
        PageCommand end =
                commands.stream()
                        .filter(command -> command.text().startsWith(last))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(page + " has no command " + last));

        commands.subList(0, commands.indexOf(end) + 1).forEach(this::follow);
    }

    /** Types one command, and returns its output. */
    String follow(PageCommand command) {
        String where = "%s, line %d of %s".formatted(command.text(), command.line(), page);
        if (command.text().startsWith("./timenet status")) {
            // The effect of the previous command becomes visible after a delay.
            return Eventually.find(
                            "what is shown for " + where,
                            () -> Optional.of(run(command)).filter(said -> missing(command, said).isEmpty()))
                    .output();
        }
        CommandResult answer = run(command);
        int exitCode = command.output().contains("RolloutFailed") ? 1 : 0;
        assertThat(answer.exitCode()).as("%s says:\n%s", where, answer.output()).isEqualTo(exitCode);
        assertThat(missing(command, answer))
                .as("%s says, without these lines of the page:\n%s", where, answer.output())
                .isEmpty();
        return answer.output();
    }

    private CommandResult run(PageCommand command) {
        return shell.type(here(command).text());
    }

    /** The expected lines that the output lacks, starting at the first one that is not found in order. */
    private List<String> missing(PageCommand command, CommandResult answer) {
        List<String> shown =
                here(command).output().lines().filter(line -> !line.isBlank() && !line.equals(ANYTHING)).toList();
        Iterator<String> said = answer.output().lines().map(String::strip).iterator();
        for (int i = 0; i < shown.size(); i++) {
            Pattern line = pattern(shown.get(i));
            boolean found = false;
            while (!found && said.hasNext()) {
                found = line.matcher(said.next()).matches();
            }
            if (!found) {
                return shown.subList(i, shown.size());
            }
        }
        return List.of();
    }

    private static Pattern pattern(String line) {
        return Pattern.compile(
                Arrays.stream(line.strip().split("\\s+"))
                        .map(word -> VARYING.matcher(word).matches() ? "\\S+" : quoted(word))
                        .collect(Collectors.joining("\\s+")));
    }

    private static String quoted(String word) {
        return Arrays.stream(word.split(ANYTHING, -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
    }

    /** Rewrites the command to use the network's actual ports. */
    private PageCommand here(PageCommand command) {
        return StateFiles.read(shell.network("testnet").ports(), PortBlock.class)
                .map(ports -> command.with(ADDRESS, "127.0.0.1:" + ports.base() / 100))
                .orElse(command);
    }
}
