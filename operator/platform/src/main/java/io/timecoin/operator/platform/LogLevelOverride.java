package io.timecoin.operator.platform;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import java.util.Locale;
import java.util.Optional;

/**
 * Renders {@code spec.logLevel}. Like the {@link EndorsementList}, nodes find it next to the peer list and reload it,
 * because a restart would destroy the state that the log is to show.
 */
public final class LogLevelOverride {
    /** The file name, in the directory of the peer list. */
    public static final String FILE = "log-level.txt";

    private LogLevelOverride() {}

    /** One line with the level; empty if the spec names none. */
    public static String render(TimeNetworkSpec spec) {
        return Optional.ofNullable(spec.logLevel())
                .map(level -> level.name().toLowerCase(Locale.ROOT) + "\n")
                .orElse("");
    }
}
