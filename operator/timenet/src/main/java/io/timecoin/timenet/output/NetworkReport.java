package io.timecoin.timenet.output;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.cli.Table;
import io.timecoin.cli.Terminal;
import io.timecoin.crds.v1alpha1.status.ChainMemberStatus;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.CollateralStatus;
import io.timecoin.crds.v1alpha1.status.ConnectionCounts;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RulesStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.status.RolloutPause;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Renders {@code timenet status}: a summary line, the masternode table, a rollout's progress, any unhealthy conditions
 * and warnings, and released collateral.
 *
 * @param displayState the network's state in one word
 * @param masternodes one row per masternode
 */
public record NetworkReport(
        String name, String displayState, TimeNetworkStatus status, Table masternodes) {
    /** Prints the report to standard output, fitted to the terminal if it is one. */
    public void print(Terminal terminal) {
        terminal.printText(String.join("\n", lines(terminal.width())));
    }

    public List<String> lines() {
        return lines(Table.UNLIMITED);
    }

    /** A script may parse a pipe, so only a terminal, which has a width, gets explanations within the lines. */
    List<String> lines(int width) {
        HealthSummary health = new HealthSummary(status);
        List<String> lines = summary(health, width);
        addSection(lines, masternodes.lines(width));
        addSection(lines, StatusLines.rolloutProgress(status).stream().toList());
        addSection(lines, StatusLines.unhealthyConditions(status));
        if (RolloutPause.isIdle(status)) {
            addSection(lines, List.of(RolloutPause.NOTICE));
        }
        addSection(lines, StatusLines.warnings(status).stream().map("warning: "::concat).toList());
        addSection(
                lines,
                status.collateral().stream()
                        .map(CollateralStatus::message)
                        .filter(Objects::nonNull)
                        .toList());
        health.chain().ifPresent(chain -> addChain(lines, chain, width));
        // On a screen, the three lines of the join string would follow the advice that matters.
        if (width == Table.UNLIMITED || health.unhealthy(ConditionType.READY).isEmpty()) {
            health.chain()
                    .map(ChainStatus::join)
                    .map("others can join with: timenet join "::concat)
                    .ifPresent(line -> addSection(lines, List.of(line)));
        }
        return List.copyOf(lines);
    }

    private static void addChain(List<String> lines, ChainStatus chain, int width) {
        addSection(lines, others(chain, width));
        if (chain.seats() != null) {
            lines.addAll(new SeatReport(chain.seats(), chain.quorum()).lines(width));
        }
        if (chain.rules() != null) {
            addSection(lines, List.of(rules(chain.rules(), width)));
        }
    }

    private static void addSection(List<String> lines, List<String> section) {
        if (!section.isEmpty()) {
            lines.add("");
            lines.addAll(section);
        }
    }

    private static String rules(RulesStatus rules, int width) {
        String inForce = "rule set " + rules.inForce() + " is in force";
        if (rules.next() == null) {
            return inForce;
        }
        String when =
                rules.waitingFor().isEmpty()
                        ? "with a coming block"
                        : "after a signal from "
                                + String.join(", ", rules.waitingFor())
                                + (width == Table.UNLIMITED
                                        ? ""
                                        : ", which each sends by itself if its version has those rules");
        return "%s; rule set %d activates automatically %s".formatted(inForce, rules.next(), when);
    }

    /** Renders the masternodes of other owners on this chain. */
    private static List<String> others(ChainStatus chain, int width) {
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
        return others.isEmpty()
                ? List.of()
                : new Table(List.of("EXTERNAL", "NODE ID", "VERSION", "STATE"), others)
                        .lines(width);
    }

    private static String state(ChainMemberStatus masternode) {
        String waits = masternode.waitsToStop();
        if (waits != null) {
            return "waits to stop " + waits;
        }
        String live = masternode.live() ? "live" : "away";
        return masternode.outdated() ? live + ", not upgraded yet" : live;
    }

    private List<String> summary(HealthSummary health, int width) {
        List<String> parts = new ArrayList<>();
        parts.add(name);
        parts.add(displayState);
        parts.add("version " + Optional.ofNullable(status.version()).orElse("-"));
        health.chain().ifPresent(chain -> parts.addAll(chain(chain, width)));
        Optional.ofNullable(status.connections())
                // A lone full node has no pairs, but it has peers.
                .filter(counts -> counts.expected() > 0 || width == Table.UNLIMITED)
                .map(ConnectionCounts::summary)
                .ifPresent(summary -> parts.add("connections " + summary));
        health.activeRollout()
                .map(RolloutStatus::summary)
                .ifPresent(summary -> parts.add("rollout " + summary));
        List<String> lines = new ArrayList<>();
        for (String part : parts) {
            boolean fits =
                    !lines.isEmpty() && lines.getLast().length() + 2 + part.length() <= width;
            lines.add(fits ? lines.removeLast() + "  " + part : part);
        }
        return lines;
    }

    private List<String> chain(ChainStatus chain, int width) {
        String needed = width == Table.UNLIMITED ? "" : liveVoters(chain);
        return List.of(
                "height " + chain.height(),
                "hash " + ResourceText.shortHash(Optional.ofNullable(chain.headHash()).orElse("-")),
                "quorum " + chain.quorum() + " of " + chain.members() + needed,
                "missed slots " + chain.missedSlots());
    }

    /** The quorum is the requirement, but alone it reads as a count of those that run. */
    private String liveVoters(ChainStatus chain) {
        if (ConditionType.READY.findIn(status).filter(NetworkReport::isStale).isPresent()) {
            return " needed";
        }
        return chain.live() < chain.members() ? " needed, " + chain.live() + " live" : "";
    }

    private static boolean isStale(Condition ready) {
        return ConditionReason.DOWN.matches(ready) || ConditionReason.NOT_OBSERVED.matches(ready);
    }
}
