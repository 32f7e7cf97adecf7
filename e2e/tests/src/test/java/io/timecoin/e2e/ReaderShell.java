package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.PseudoTerminal;
import io.timecoin.cli.Version;
import io.timecoin.cli.WordWrap;
import io.timecoin.cli.context.Processes;
import io.timecoin.timenet.image.Distribution;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The shell of a person who types the manual: bash on a terminal of 80 columns, without root, in a new home directory,
 * and with no variable of the product. It answers the prompts that the manual announces.
 *
 * <p>Its checkout is a copy of this build, laid out as a package so that the real launcher builds nothing.
 */
final class ReaderShell implements AutoCloseable {
    static final int COLUMNS = 80;
    static final String PASSPHRASE = "typed by a reader";

    /** The user and group {@code nobody}, as whom the shell runs if the tests run as root. */
    private static final int NOBODY = 65_534;

    private static final Duration BETWEEN_KEYS = Duration.ofSeconds(1);

    private static final String PROMPT = "<ready>";
    private static final Pattern EXIT_CODE = Pattern.compile("(?s)(.*)<exit (\\d+)>" + PROMPT);
    private static final Pattern ESCAPE = Pattern.compile("\u001b\\[[?\\d;]*[A-Za-z]");

    private static final Map<String, String> USUAL_ANSWERS =
            Map.of(
                    "Passphrase: ",
                    PASSPHRASE + "\n",
                    "New passphrase: ",
                    PASSPHRASE + "\n",
                    "Repeat the passphrase: ",
                    PASSPHRASE + "\n",
                    "Send it? [y/N] ",
                    "y\n");

    private final Path home;
    private final PseudoTerminal terminal;

    ReaderShell(Path folder) throws IOException {
        home = folder.resolve("home");
        copyBuild(checkout());
        String user = "";
        if (Files.getOwner(folder).getName().equals("root")) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
            Command.run("chown", "-Rh", NOBODY + ":" + NOBODY, home.toString());
            user = "setpriv --reuid=%1$d --regid=%1$d --clear-groups".formatted(NOBODY);
        }
        terminal =
                new PseudoTerminal(
                        home,
                        "stty cols %d rows 24; cd checkout; exec %s env TERM=xterm PS1='<exit $?>%s' bash --norc --noprofile --noediting -i"
                                .formatted(COLUMNS, user, PROMPT));
        terminal.await(List.of(PROMPT));
        assertThat(type("id -u").output()).isNotEqualTo("0");
    }

    private static void copyBuild(Path checkout) throws IOException {
        for (String part : Distribution.PRODUCT) {
            copy(part, checkout);
        }
        copy(Distribution.NATIVES, checkout);
        Files.createSymbolicLink(checkout.resolve("java"), Path.of(System.getProperty("java.home")));
        Path work = Files.createDirectories(checkout.resolve(".timenet"));
        Files.writeString(work.resolve("commit"), Distribution.commit(Launcher.HOME) + "\n");
        Files.writeString(work.resolve("version"), Version.NUMBER + "\n");
    }

    private static void copy(String part, Path checkout) throws IOException {
        Path copy = checkout.resolve(part);
        Files.createDirectories(copy.getParent());
        Command.run("cp", "-Rp", Launcher.HOME.resolve(part).toString(), copy.toString());
    }

    /** The shell's working directory. */
    Path checkout() {
        return home.resolve("checkout");
    }

    NetworkFolder network(String name) {
        return new NetworkFolder(home.resolve(".local/state/timenet/networks").resolve(name));
    }

    /** Types a line, and returns what remains on the terminal once the shell prompts again. */
    CommandResult type(String line) {
        return type(line, Map.of());
    }

    /**
     * @param answers the keys to press at further prompts
     */
    CommandResult type(String line, Map<String, String> answers) {
        Map<String, String> keys = new HashMap<>(USUAL_ANSWERS);
        keys.putAll(answers);
        List<String> prompts = Stream.concat(Stream.of(PROMPT), keys.keySet().stream()).toList();
        StringBuilder shown = new StringBuilder();
        try {
            terminal.type(line + "\n");
            // The echo of the line may contain a prompt.
            terminal.await(List.of("\n"));
            while (true) {
                String text = terminal.await(prompts);
                shown.append(text);
                if (text.endsWith(PROMPT)) {
                    return result(shown.toString());
                }
                press(
                        keys.entrySet().stream()
                                .filter(answer -> text.endsWith(answer.getKey()))
                                .findFirst()
                                .orElseThrow()
                                .getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * A person's second Enter comes after the program has read the line before it. A paste would hide a program that
     * leaves it unread.
     */
    private void press(String keys) throws IOException {
        if (!keys.endsWith("\n\n")) {
            terminal.type(keys);
            return;
        }
        terminal.type(keys.substring(0, keys.length() - 1));
        LockSupport.parkNanos(BETWEEN_KEYS.toNanos());
        terminal.type("\n");
    }

    /** Types a line that must succeed, and returns its output. */
    String succeed(String line) {
        CommandResult result = type(line);
        assertThat(result.exitCode()).as("%s says:%n%s", line, result.output()).isZero();
        return result.output();
    }

    private static CommandResult result(String shown) {
        Matcher parts = EXIT_CODE.matcher(shown);
        assertThat(parts.matches()).as(shown).isTrue();
        // A carriage return begins a progress line that is drawn over.
        String output =
                Stream.of(ESCAPE.matcher(parts.group(1)).replaceAll("").split("\r*\n", -1))
                        .map(line -> line.substring(line.lastIndexOf('\r') + 1))
                        .collect(Collectors.joining("\n"));
        assertThat(output).doesNotContain(PASSPHRASE);
        assertThat(output.lines().filter(line -> line.split(" {2,}", -1).length > 3))
                .as("rows of tables")
                .allMatch(row -> row.length() <= COLUMNS, "fit the terminal");
        return new CommandResult(Integer.parseInt(parts.group(2)), WordWrap.unwrap(output).strip());
    }

    /** Kills all that still runs from this home, which is deleted next. */
    @Override
    public void close() {
        terminal.close();
        Eventually.await(
                "the end of the reader's processes",
                () -> {
                    List<ProcessHandle> left = Processes.runningFrom(home);
                    left.forEach(ProcessHandle::destroyForcibly);
                    return left.isEmpty();
                });
    }
}
