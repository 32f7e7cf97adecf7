package io.timecoin.operator.rollout.network;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares the commits that masternodes report, because a tag that was pushed again keeps its version number. */
public final class Builds {
    /** A hash of any length, alone or as {@code git describe} prints it; the groups are the hash and {@code -dirty}. */
    private static final Pattern HASH = Pattern.compile("(?:.*-g)?([0-9a-f]{4,64})(-dirty)?");

    private static final String UNKNOWN = "unknown";

    private Builds() {}

    /** Returns the commit that a node reports, if it knows one. */
    public static Optional<String> commitOf(NodeStatus status) {
        return Optional.of(status.commit().strip())
                .filter(commit -> !commit.isEmpty() && !commit.equalsIgnoreCase(UNKNOWN));
    }

    /** Names the masternodes by their commit, if two of them run different builds. */
    public static Optional<String> mismatch(Network network, List<Masternode> masternodes) {
        Map<String, List<String>> byCommit = new TreeMap<>();
        for (Masternode masternode : masternodes) {
            network.statusOf(masternode)
                    .flatMap(Builds::commitOf)
                    .ifPresent(
                            commit -> byCommit.computeIfAbsent(commit, _ -> new ArrayList<>()).add(masternode.name()));
        }
        Set<String> commits = byCommit.keySet();
        if (commits.stream().noneMatch(one -> commits.stream().anyMatch(other -> differ(one, other)))) {
            return Optional.empty();
        }
        return Optional.of(
                byCommit.entrySet().stream()
                        .map(build ->
                                "commit %s on %s".formatted(build.getKey(), MessageText.abbreviate(build.getValue())))
                        .collect(Collectors.joining("; ")));
    }

    /** Whether two commits are known to differ. A hash and the name of a Git tag may be the same commit. */
    public static boolean differ(String one, String other) {
        Matcher first = HASH.matcher(one.toLowerCase(Locale.ROOT));
        Matcher second = HASH.matcher(other.toLowerCase(Locale.ROOT));
        if (first.matches() != second.matches()) {
            return false;
        }
        if (!first.matches()) {
            return !one.equals(other);
        }
        boolean isOneHash = first.group(1).startsWith(second.group(1)) || second.group(1).startsWith(first.group(1));
        return !isOneHash || !Objects.equals(first.group(2), second.group(2));
    }
}
