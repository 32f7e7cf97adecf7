package io.timecoin.node.app.config;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.ForgetList;
import io.timecoin.node.store.error.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads the old, contested payments that this node's owner agrees to forget when rule set 4 activates: one txid or
 * {@code before TIME} on each line, and comments after {@code #}. The file may change at runtime; a missing file names
 * none. A time in the future is refused, because it would consent to forgetting payments that are yet to be made.
 */
public final class ForgetFile {
    /** A fixed name lets a platform write the file without a setting that older nodes reject. */
    private static final String NAME = "forget.txt";

    private static final String BEFORE = "before ";

    private ForgetFile() {}

    /** Returns the file of a node, which lies beside its endorsements. */
    public static WatchedFile<ForgetList> of(NodeConfig config) {
        return at(config.endorsementsFile().resolveSibling(NAME));
    }

    static WatchedFile<ForgetList> at(Path path) {
        return new WatchedFile<>(path, ForgetFile::read, Optional.of(ForgetList.NONE));
    }

    private static ForgetList read(Path path) throws ConfigException {
        List<String> lines;
        try {
            lines = Files.readAllLines(path);
        } catch (IOException e) {
            throw new ConfigException(path + ": cannot be read: " + FileErrors.describe(e));
        }
        ConfigProblems problems = new ConfigProblems();
        Set<Hash> txids = new TreeSet<>();
        List<Instant> times = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String text = lines.get(i).replaceFirst("#.*", "").strip();
            if (text.matches("[0-9a-fA-F]{64}")) {
                txids.add(Hash.fromHex(text));
            } else if (!text.isEmpty()) {
                String place = path + ": line " + (i + 1);
                timeOf(text)
                        .filter(time -> !time.isAfter(Instant.now()))
                        .ifPresentOrElse(
                                times::add,
                                () ->
                                        problems.add(
                                                place,
                                                "must be a txid of 64 hex digits, or a time in the past such as: before 2026-01-31T12:00:00Z"));
            }
        }
        problems.throwIfAny();
        return new ForgetList(txids, times.stream().max(Comparator.naturalOrder()));
    }

    private static Optional<Instant> timeOf(String line) {
        try {
            return line.startsWith(BEFORE)
                    ? Optional.of(Instant.parse(line.substring(BEFORE.length()).strip()))
                    : Optional.empty();
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
