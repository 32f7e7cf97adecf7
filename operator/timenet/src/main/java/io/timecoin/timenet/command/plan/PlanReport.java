package io.timecoin.timenet.command.plan;

import io.timecoin.crds.v1alpha1.TimeSpan;
import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.ScalingStep;
import io.timecoin.operator.rollout.forecast.ChangePlan;
import io.timecoin.timenet.output.ResourceText;
import io.timecoin.timenet.platform.ProposedChange;
import java.util.ArrayList;
import java.util.List;

/**
 * The output of {@code timenet plan}, as text or JSON. Strings that do not apply are empty.
 *
 * @param changes whether anything would change
 * @param refused every reason why the manifest is rejected; the other fields are then empty
 * @param fields the spec fields that change
 * @param from the running image
 * @param duration the estimated duration, such as {@code 45s}
 * @param durationFrom the basis of the estimate: {@code LastRollout}, or {@code Gates} for the gates' wait times
 * @param stopped masternodes that would hibernate
 * @param held what must be done first
 * @param permanent effects that cannot be rolled back
 * @param scalesFirst whether the scaling steps come before the waves
 * @param kept the spec fields that keep what a command has set, although the manifest lacks it
 */
public record PlanReport(
        String network,
        boolean changes,
        List<String> refused,
        boolean isNew,
        List<String> fields,
        String from,
        String image,
        String strategy,
        List<String> made,
        List<String> started,
        List<String> restarted,
        List<String> removed,
        List<Wave> waves,
        List<Step> scaling,
        String duration,
        String durationFrom,
        List<String> held,
        List<String> permanent,
        List<String> stopped,
        boolean scalesFirst,
        List<String> kept) {

    /**
     * Masternodes that restart together.
     *
     * @param spare the fault tolerance when the wave starts
     */
    public record Wave(int wave, List<String> masternodes, int spare) {}

    /**
     * A scaling step, in which one masternode joins, leaves or is removed.
     *
     * @param members the number of voters afterwards
     * @param spare the fault tolerance afterwards
     */
    public record Step(String masternode, String step, int members, int spare) {}

    /** Creates the report for a rejected manifest. */
    public static PlanReport refused(List<String> reasons) {
        return new PlanReport(
                "", false, reasons, false, List.of(), "", "", "", List.of(), List.of(), List.of(), List.of(), List.of(),
                List.of(), "", "", List.of(), List.of(), List.of(), false, List.of());
    }

    public static PlanReport of(ProposedChange change) {
        ChangePlan plan = change.plan();
        List<Wave> waves = new ArrayList<>();
        for (ChangePlan.Wave wave : plan.waves()) {
            waves.add(new Wave(waves.size() + 1, wave.masternodes(), wave.spare()));
        }
        return new PlanReport(
                change.network(),
                change.hasChanges(),
                List.of(),
                change.isNew(),
                change.fields(),
                plan.from().orElse(""),
                plan.image(),
                ResourceText.of(plan.strategy()),
                plan.created(),
                plan.started(),
                plan.restarted(),
                plan.removed(),
                waves,
                plan.steps().stream()
                        .map(step ->
                                new Step(step.masternode(), ResourceText.of(step.step()), step.members(), step.spare()))
                        .toList(),
                plan.estimate().map(estimate -> rounded(estimate).toString()).orElse(""),
                plan.estimate().map(estimate -> estimate.measured() ? "LastRollout" : "Gates").orElse(""),
                plan.held(),
                plan.permanent(),
                plan.stopped(),
                plan.scalesFirst(),
                change.kept());
    }

    /** Rounds to seconds, and from two minutes on to minutes. */
    static TimeSpan rounded(ChangePlan.Estimate estimate) {
        long seconds = Math.max(1, estimate.time().toSeconds());
        return TimeSpan.ofSeconds(seconds < 120 ? seconds : (seconds + 30) / 60 * 60);
    }

    /** Returns the report as human-readable lines, for the command that would make the change. */
    public List<String> lines(String command) {
        if (!refused.isEmpty()) {
            List<String> lines = new ArrayList<>(List.of("refused; " + command + " would change nothing:"));
            refused.forEach(reason -> lines.add("  " + reason));
            return List.copyOf(lines);
        }
        List<String> lines = new ArrayList<>();
        if (!changes) {
            lines.add("network " + network + " is up to date: nothing to do");
            kept.forEach(field -> add(lines, "keep", field));
            return List.copyOf(lines);
        }
        lines.add("network " + network + (isNew ? " is new and runs " + image : " would change"));
        fields.forEach(field -> add(lines, "change", field));
        kept.forEach(field -> add(lines, "keep", field));
        names(lines, "create", made);
        names(lines, "start", started);
        names(lines, "restart", restarted);
        names(lines, "remove", removed);
        names(lines, "hibernate", stopped);
        boolean isScalingFirst = scalesFirst && !waves.isEmpty();
        if (isScalingFirst) {
            scaling.forEach(step -> add(lines, "first", describe(step)));
        }
        waves.forEach(wave -> add(lines, "wave " + wave.wave(), describe(wave)));
        if (!isScalingFirst) {
            scaling.forEach(step -> add(lines, "then", describe(step)));
        }
        if (!duration.isEmpty()) {
            add(
                    lines,
                    "takes",
                    "about %s, based on %s"
                            .formatted(
                                    duration,
                                    durationFrom.equals("Gates") ? "the gates' wait times" : "the last rollout"));
        }
        held.forEach(what -> add(lines, "held", what));
        permanent.forEach(what -> add(lines, "permanent", what));
        return List.copyOf(lines);
    }

    private static void names(List<String> lines, String label, List<String> names) {
        if (!names.isEmpty()) {
            add(lines, label, String.join(", ", names));
        }
    }

    private static void add(List<String> lines, String label, String text) {
        lines.add("  %-9s %s".formatted(label, text));
    }

    private String describe(Wave wave) {
        String names = String.join(", ", wave.masternodes());
        return strategy.equals(ResourceText.of(RolloutStrategy.ALL_AT_ONCE))
                ? names + "; no blocks meanwhile"
                : "%s; fault tolerance %d".formatted(names, wave.spare());
    }

    private static String describe(Step step) {
        String what =
                step.step().equals(ResourceText.of(ScalingStep.JOINING))
                        ? "joins"
                        : step.step().equals(ResourceText.of(ScalingStep.LEAVING)) ? "leaves" : "is removed";
        return "%s %s; %d masternodes, fault tolerance %d"
                .formatted(step.masternode(), what, step.members(), step.spare());
    }
}
