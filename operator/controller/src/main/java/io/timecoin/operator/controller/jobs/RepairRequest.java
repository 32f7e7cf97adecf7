package io.timecoin.operator.controller.jobs;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Represents a parsed repair annotation, such as {@code gold-0 verify}.
 *
 * @param command the {@code time-node} command and its arguments
 * @param backups the claim of the backup volume, mounted at {@link #BACKUPS}
 */
record RepairRequest(String masternode, List<String> command, Optional<String> backups) {
    /** Where the volume with backups is mounted. */
    static final String BACKUPS = "/var/backups/time";

    /** The usage message for an invalid request. */
    static final String USAGE =
            "write MASTERNODE verify, rebuild or resync, or MASTERNODE backup or restore CLAIM/FOLDER";

    private static final Pattern PLAIN = Pattern.compile("(\\S+) +(verify|rebuild|resync)");
    private static final Pattern WITH_BACKUP =
            Pattern.compile("(\\S+) +(backup|restore) +([a-z0-9][-.a-z0-9]*)/([-\\w][-/\\w]*)");

    RepairRequest {
        command = List.copyOf(command);
    }

    /** Parses a request; empty if the text is invalid. */
    static Optional<RepairRequest> parse(String text) {
        Matcher plain = PLAIN.matcher(text.strip());
        if (plain.matches()) {
            return Optional.of(new RepairRequest(plain.group(1), List.of(plain.group(2)), Optional.empty()));
        }
        Matcher copy = WITH_BACKUP.matcher(text.strip());
        return copy.matches()
                ? Optional.of(
                        new RepairRequest(
                                copy.group(1),
                                List.of(copy.group(2), BACKUPS + "/" + copy.group(4)),
                                Optional.of(copy.group(3))))
                : Optional.empty();
    }
}
