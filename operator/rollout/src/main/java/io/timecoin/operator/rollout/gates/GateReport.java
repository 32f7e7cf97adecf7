package io.timecoin.operator.rollout.gates;

import io.timecoin.crds.v1alpha1.status.GateStatus;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The verdicts of all gates at one look. */
public record GateReport(Map<GateName, Verdict> verdicts) {
    public GateReport {
        verdicts = Collections.unmodifiableMap(new EnumMap<>(verdicts));
    }

    /** Whether the gate holds. */
    public boolean passes(GateName name) {
        return verdicts.get(name) instanceof Verdict.Pass;
    }

    /** Whether the sample counts: every gate holds that does not measure over a period by itself. */
    public boolean isGoodSample() {
        return holds(name -> !name.isLasting());
    }

    /** Whether every gate holds. */
    public boolean isPassed() {
        return holds(_ -> true);
    }

    /** Whether this gate is the only one that does not hold. */
    public boolean lacksOnly(GateName name) {
        return !passes(name) && holds(other -> other != name);
    }

    /** The verdicts of the other gates. */
    public GateReport without(GateName name) {
        Map<GateName, Verdict> others = new EnumMap<>(verdicts);
        others.remove(name);
        return new GateReport(others);
    }

    /** What cannot be mended by waiting, in words. */
    public Optional<String> failedForGood() {
        return firstProblem(verdict -> verdict instanceof Verdict.Fail fail && fail.forGood())
                .map(GateReport::words);
    }

    /** Whether there are gates that do not hold, and none of them is known to fail. */
    public boolean isOnlyUnknown() {
        return !isPassed() && verdicts.values().stream().noneMatch(Verdict.Fail.class::isInstance);
    }

    /** Whether all that is missing is up to masternodes of others. */
    public boolean isHeldUpByOthers() {
        return !isPassed()
                && verdicts.values().stream()
                        .allMatch(verdict ->
                                switch (verdict) {
                                    case Verdict.Pass(), Verdict.HeldUp _ -> true;
                                    case Verdict.Fail _, Verdict.Unknown _ -> false;
                                });
    }

    /** The first gate that does not hold, in words; a failure before what is unknown. */
    public Optional<String> problem() {
        return worst().map(GateReport::words);
    }

    /** Whether that problem is that what runs does not seem to be a masternode. */
    public boolean isProblemForeign() {
        return worst().map(Map.Entry::getValue).filter(GateReport::isForeign).isPresent();
    }

    private Optional<Map.Entry<GateName, Verdict>> worst() {
        return firstProblem(Verdict.Fail.class::isInstance)
                .or(() -> firstProblem(Verdict.Unknown.class::isInstance))
                .or(() -> firstProblem(Verdict.HeldUp.class::isInstance));
    }

    private boolean holds(Predicate<GateName> names) {
        return verdicts.keySet().stream().filter(names).allMatch(this::passes);
    }

    private Optional<Map.Entry<GateName, Verdict>> firstProblem(Predicate<Verdict> kind) {
        return verdicts.entrySet().stream()
                .filter(entry -> kind.test(entry.getValue()))
                .findFirst();
    }

    /** The verdicts as {@code status.rollout.gates} lists them. */
    List<GateStatus> toStatus() {
        return verdicts.entrySet().stream()
                .map(gate ->
                        new GateStatus(
                                gate.getKey().text(),
                                passes(gate.getKey()),
                                message(gate.getValue()).orElse(null)))
                .toList();
    }

    private static String words(Map.Entry<GateName, Verdict> judged) {
        return judged.getKey().text() + ": " + message(judged.getValue()).orElse("holds");
    }

    private static Optional<String> message(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Pass() -> Optional.empty();
            case Verdict.Fail fail -> Optional.of(fail.message());
            case Verdict.Unknown unknown -> Optional.of(unknown.message());
            case Verdict.HeldUp(String message) -> Optional.of(message);
        };
    }

    private static boolean isForeign(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Pass(), Verdict.HeldUp _ -> false;
            case Verdict.Fail fail -> fail.foreign();
            case Verdict.Unknown unknown -> unknown.foreign();
        };
    }
}
