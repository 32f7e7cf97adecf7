package io.timecoin.timenet.output;

import io.timecoin.cli.Table;
import io.timecoin.crds.v1alpha1.status.ChainMemberStatus;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.ConnectionCounts;
import io.timecoin.crds.v1alpha1.status.RulesStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Renders {@code timenet status}: a summary line, the masternode table and any unhealthy conditions.
 *
 * @param displayState the network's state in one word
 * @param masternodes one row per masternode
 */
public record NetworkReport(
        String name, String displayState, TimeNetworkStatus status, Table masternodes) {
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(summary());
        lines.add("");
        lines.addAll(masternodes.lines());
        List<String> troubles = StatusLines.unhealthyConditions(status);
        if (!troubles.isEmpty()) {
            lines.add("");
            lines.addAll(troubles);
        }
        Optional.ofNullable(status.chain()).ifPresent(chain -> lines.addAll(others(chain)));
        Optional.ofNullable(status.chain()).ifPresent(chain -> lines.addAll(standbys(chain)));
        Optional.ofNullable(status.chain())
                .map(ChainStatus::rules)
                .ifPresent(rules -> lines.addAll(List.of("", rules(rules))));
        Optional.ofNullable(status.chain())
                .map(ChainStatus::join)
                .ifPresent(line ->
                        lines.addAll(List.of("", "others can join with: timenet join " + line)));
        return List.copyOf(lines);
    }

    private static List<String> standbys(ChainStatus chain) {
        return chain.seats() == null
                ? List.of()
                : new SeatReport(chain.seats(), chain.quorum()).lines();
    }

    private static String rules(RulesStatus rules) {
        String inForce = "rules " + rules.inForce() + " are in force";
        if (rules.next() == null) {
            return inForce;
        }
        String awaited =
                rules.waitingFor().isEmpty() ? "a block" : String.join(", ", rules.waitingFor());
        return "%s; rules %d wait for %s".formatted(inForce, rules.next(), awaited);
    }

    /** Renders the masternodes of other owners on this chain. */
    private static List<String> others(ChainStatus chain) {
        List<List<String>> others =
                chain.masternodes().stream()
                        .filter(one -> !one.here())
                        .map(one ->
                                List.of(
                                        Optional.ofNullable(one.name()).orElse("-"),
                                        ResourceText.shortHash(one.nodeId()),
                                        Optional.ofNullable(one.version()).orElse("-"),
                                        state(one)))
                        .toList();
        if (others.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add("");
        lines.addAll(new Table(List.of("EXTERNAL", "NODE ID", "VERSION", "STATE"), others).lines());
        return lines;
    }

    private static String state(ChainMemberStatus masternode) {
        String waits = masternode.waitsToStop();
        if (waits != null) {
            return "waits to stop " + waits;
        }
        String live = masternode.live() ? "live" : "away";
        return masternode.outdated() ? live + ", not upgraded yet" : live;
    }

    private String summary() {
        List<String> parts = new ArrayList<>();
        parts.add(name);
        parts.add(displayState);
        parts.add("version " + Optional.ofNullable(status.version()).orElse("-"));
        Optional.ofNullable(status.chain()).ifPresent(chain -> parts.addAll(chain(chain)));
        Optional.ofNullable(status.connections())
                .map(ConnectionCounts::summary)
                .ifPresent(summary -> parts.add("connections " + summary));
        Optional.ofNullable(status.rollout())
                .filter(rollout -> rollout.completedAt() == null && rollout.summary() != null)
                .ifPresent(rollout -> parts.add("rollout " + rollout.summary()));
        return String.join("  ", parts);
    }

    private static List<String> chain(ChainStatus chain) {
        return List.of(
                "height " + chain.height(),
                "hash " + ResourceText.shortHash(Optional.ofNullable(chain.headHash()).orElse("-")),
                "quorum " + chain.quorum() + " of " + chain.members(),
                "missed slots " + chain.missedSlots());
    }
}
