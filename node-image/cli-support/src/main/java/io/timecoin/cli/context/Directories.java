package io.timecoin.cli.context;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Locates timenet's directories according to the XDG Base Directory Specification.
 *
 * @param stateHome {@code $XDG_STATE_HOME}; its {@code timenet} directory holds the networks' runtime state
 * @param dataHome {@code $XDG_DATA_HOME}; its {@code timenet} directory holds images and installed programs
 */
public record Directories(Path stateHome, Path dataHome) {
    private static final String HOME = "HOME";
    private static final String STATE_HOME = "XDG_STATE_HOME";
    private static final String DATA_HOME = "XDG_DATA_HOME";
    private static final String FOLDER = "timenet";

    /**
     * Resolves the directories from the XDG variables, or else under {@code $HOME}. Relative paths are ignored, as XDG
     * requires.
     *
     * @param account the user account's home directory, used if {@code $HOME} is unset
     */
    public static Directories of(Map<String, String> environment, Path account) {
        Path home = base(environment, HOME, account);
        return new Directories(
                base(environment, STATE_HOME, home.resolve(".local/state")),
                base(environment, DATA_HOME, home.resolve(".local/share")));
    }

    /**
     * Resolves the directories like {@link #of}. Version 1.0.0 ignored {@code $HOME}, so this warns if only the
     * account's home directory has networks or a wallet.
     *
     * @param notices receives that warning
     */
    public static Directories find(Map<String, String> environment, Path account, Consumer<String> notices) {
        Directories found = of(environment, account);
        Map<String, String> withoutHome = new HashMap<>(environment);
        withoutHome.remove(HOME);
        if (!found.hasData() && of(withoutHome, account).hasData()) {
            notices.accept(
                    "HOME is %s, which has no networks or wallet; found some under HOME=%s"
                            .formatted(environment.get(HOME), account));
        }
        return found;
    }

    private boolean hasData() {
        return !StateFiles.names(networks()).isEmpty() || Files.exists(dataHome.resolve("time-cli"));
    }

    private static Path base(Map<String, String> environment, String variable, Path fallback) {
        Path given = Path.of(environment.getOrDefault(variable, ""));
        return given.isAbsolute() ? given : fallback;
    }

    /** Returns the variables that give another process the same directories. */
    public Map<String, String> asEnvironment() {
        return Map.of(STATE_HOME, stateHome.toString(), DATA_HOME, dataHome.toString());
    }

    public Path networks() {
        return stateHome.resolve(FOLDER).resolve("networks");
    }

    /** Holds the keys of deleted networks whose chains still run. */
    public Path retainedKeys() {
        return stateHome.resolve(FOLDER).resolve("keys");
    }

    /** Holds the state of the clusters that were created on this machine. */
    public Path clusters() {
        return stateHome.resolve(FOLDER).resolve("clusters");
    }

    public Path images() {
        return dataHome.resolve(FOLDER).resolve("images");
    }

    /** Holds copies of the CLI that supervisors run from, so that a rebuild cannot replace their classes. */
    public Path programs() {
        return dataHome.resolve(FOLDER).resolve("programs");
    }
}
