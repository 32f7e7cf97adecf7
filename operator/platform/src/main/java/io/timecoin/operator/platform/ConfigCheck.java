package io.timecoin.operator.platform;

import io.timecoin.node.settings.Setting;
import io.timecoin.operator.rollout.network.PreflightResult;
import java.util.List;
import java.util.Optional;

/**
 * The preflight's command, {@code time-node config check}, and the meaning of its outcome.
 *
 * <p>Every release validates all settings first, and then opens the genesis and the key. The check names a missing file
 * for both, so it reads no key, data or other file, and an error about that file proves the settings valid.
 */
public final class ConfigCheck {
    /** No file can have this path. It shows in the check's log, so it says what its error means. */
    private static final String NO_FILE = "/dev/null/the-settings-are-valid";

    /** The node's exit code for an invalid configuration, but also for an unknown command. */
    private static final int BAD_CONFIGURATION = 2;

    private ConfigCheck() {}

    /** Returns the arguments of {@code time-node} that check this file together with the process's environment. */
    public static List<String> arguments(String configFile) {
        return List.of(
                "config",
                "check",
                "--config",
                configFile,
                "--set",
                Setting.GENESIS_FILE.key() + "=" + NO_FILE,
                "--set",
                Setting.KEY_FILE.key() + "=" + NO_FILE);
    }

    /**
     * Judges a check that has ended. Only the node's own configuration error fails it.
     *
     * @param output the end of its standard output and standard error
     */
    public static PreflightResult resultOf(int exitCode, String output) {
        Optional<String> error = NodeError.printedIn(output);
        if (exitCode == BAD_CONFIGURATION && error.isPresent()) {
            return error.get().startsWith(NO_FILE)
                    ? new PreflightResult.Passed()
                    : new PreflightResult.Failed(error.get());
        }
        return new PreflightResult.Skipped(
                "the image did not check its settings: it ended with exit code %d%s"
                        .formatted(exitCode, NodeError.lastIn(output).map(last -> ": " + last).orElse("")));
    }
}
