package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.Promotion;
import io.timecoin.crds.v1alpha1.spec.ReclaimPolicy;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.ScalingStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.gates.Gates;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Observed;
import io.timecoin.operator.rollout.network.Obstacle;
import io.timecoin.operator.rollout.network.Quorum;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.network.Roster;
import io.timecoin.operator.rollout.pass.Admittance;
import io.timecoin.operator.rollout.pass.Departures;
import io.timecoin.operator.rollout.pass.Promotions;
import io.timecoin.operator.rollout.pass.RolloutInput;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Sleepers;
import io.timecoin.operator.rollout.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Predicts what {@link Rollout} would do, using the same rules, without side effects. */
public final class Forecast {
    /** The time from a node's exit to the first response of its replacement, on a typical host. */
    private static final Duration RESTART = Duration.ofSeconds(3);

    private final RolloutPass pass;
    private final boolean resumes;
    private final Prospect prospect;
    private final List<Scaling.Expected> scaling;
    private final Sleepers sleepers;

    private Forecast(RolloutPass pass, boolean resumes) {
        this.pass = pass;
        this.resumes = resumes || pass.input().hibernation().isPresent();
        this.prospect = Prospect.of(pass, this.resumes);
        this.scaling = Scaling.expected(pass.input());
        this.sleepers = Bedtime.choose(pass);
    }

    /**
     * Plans the changes that bring a network to the desired state. The parameters are those of {@link Rollout#decide}.
     *
     * @param resumes whether the network is stopped, and first starts unchanged
     */
    public static ChangePlan of(
            TimeNetwork desired,
            Observed observed,
            TimeNetworkStatus previous,
            Instant now,
            boolean resumes) {
        RolloutInput input = RolloutInput.of(desired, observed, previous, now);
        return new Forecast(new RolloutPass(input), resumes).plan();
    }

    private ChangePlan plan() {
        return pass.input().isAsleep() ? asleep() : awake();
    }

    /** Plans a hibernation: running masternodes stop, and all other changes wait until the network resumes. */
    private ChangePlan asleep() {
        boolean isIdle = prospect.waves().isEmpty() && scaling.isEmpty();
        return new ChangePlan(
                pass.stable().map(Revision::image),
                pass.input().desired().image(),
                prospect.strategy(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                names(
                        pass.input().roster().all().stream()
                                .filter(one -> one.instance().isPresent())),
                List.of(),
                List.of(),
                Optional.empty(),
                isIdle
                        ? List.of()
                        : List.of("spec.hibernated blocks all changes until it is set to false"),
                List.of());
    }

    private ChangePlan awake() {
        List<Masternode> replaced =
                prospect.waves().stream()
                        .flatMap(List::stream)
                        .flatMap(name -> pass.network().find(name).stream())
                        .toList();
        List<Masternode> touched =
                Stream.concat(
                                replaced.stream(),
                                those(ScalingStep.JOINING).map(Scaling.Expected::masternode))
                        .toList();
        Predicate<Masternode> isNew = one -> one.assigned().isEmpty();
        Predicate<Masternode> isDown = one -> one.instance().isEmpty();
        List<Masternode> comesUp =
                resumes ? pass.network().masternodes() : replaced.stream().filter(isDown).toList();
        return new ChangePlan(
                pass.stable().map(Revision::image),
                pass.input().desired().image(),
                prospect.strategy(),
                names(touched.stream().filter(isNew)),
                names(Stream.concat(comesUp.stream(), woken()).distinct().filter(isNew.negate())),
                names(
                        replaced.stream()
                                .filter(isNew.or(one -> !resumes && isDown.test(one)).negate())),
                names(those(ScalingStep.REMOVING).map(Scaling.Expected::masternode)),
                names(
                        pass
                                .network()
                                .masternodes(one ->
                                        !one.asleep() && sleepers.asleep().contains(one.name()))
                                .stream()),
                waves(),
                scaling.stream().map(Forecast::step).toList(),
                estimate(),
                held(),
                permanent());
    }

    /** Returns the hibernated masternodes that are about to resume. */
    private Stream<Masternode> woken() {
        return pass
                .network()
                .masternodes(one ->
                        !one.asleep() && pass.input().previous().hibernated().contains(one.name()))
                .stream();
    }

    private Stream<Scaling.Expected> those(ScalingStep step) {
        return scaling.stream().filter(expected -> expected.step() == step);
    }

    private static List<String> names(Stream<Masternode> masternodes) {
        return masternodes.map(Masternode::name).toList();
    }

    /** Only the first wave accounts for masternodes that are down; later waves assume that all are back. */
    private List<ChangePlan.Wave> waves() {
        Quorum quorum = pass.network().quorum();
        int now = resumes ? quorum.spare() : Math.max(0, pass.network().live() - quorum.votes());
        List<ChangePlan.Wave> waves = new ArrayList<>();
        for (List<String> wave : prospect.waves()) {
            waves.add(new ChangePlan.Wave(wave, waves.isEmpty() ? now : quorum.spare()));
        }
        return waves;
    }

    private Optional<ChangePlan.Estimate> estimate() {
        int waves = prospect.waves().size();
        Optional<Duration> measured =
                waves == 0 ? Optional.empty() : lastWave().map(wave -> wave.multipliedBy(waves));
        Duration rollout = measured.orElseGet(() -> waves == 0 ? Duration.ZERO : usual(waves));
        Duration steps =
                scaling.stream()
                        .map(expected -> usual(expected.step()))
                        .reduce(Duration.ZERO, Duration::plus);
        Duration soak =
                holdsAtCanaries() ? pass.input().spec().rollout().soak().duration() : Duration.ZERO;
        return Optional.of(rollout.plus(steps).plus(soak))
                .filter(Duration::isPositive)
                .map(time -> new ChangePlan.Estimate(time, measured.isPresent()));
    }

    private boolean holdsAtCanaries() {
        boolean isPast =
                pass.active()
                        .filter(rollout -> rollout.revision().equals(pass.input().desired().id()))
                        .filter(rollout ->
                                pass.isRollback()
                                        || (rollout.hold() != null
                                                && Promotions.hold(rollout).isEmpty()))
                        .isPresent();
        return !prospect.waves().isEmpty()
                && !isPast
                && CanaryHold.applies(pass, prospect.strategy());
    }

    /** Returns the mean wave duration of the last completed rollout, including a share of its final gate. */
    private Optional<Duration> lastWave() {
        return pass.history().stream()
                .filter(ended -> ended.outcome() == RolloutOutcome.COMPLETE && ended.waves() > 0)
                .findFirst()
                .flatMap(ended ->
                        Optional.ofNullable(ended.duration())
                                .map(took -> took.duration().dividedBy(ended.waves())))
                .filter(Duration::isPositive);
    }

    /** Estimates from the gate settings. The final gate overlaps the last wave and adds only its excess. */
    private Duration usual(int waves) {
        TimeNetworkSpec spec = pass.input().spec();
        return Gates.usualWait(spec, false)
                .plus(RESTART)
                .multipliedBy(waves)
                .plus(Gates.usualWait(spec, true).minus(Gates.usualWait(spec, false)));
    }

    /** A registration or deregistration takes effect within two blocks. */
    private Duration usual(ScalingStep step) {
        Duration blocks = pass.input().blockInterval().multipliedBy(2);
        return switch (step) {
            case SYNCING, JOINING -> blocks.plus(RESTART);
            case LEAVING -> blocks;
            case REMOVING -> RESTART;
        };
    }

    private static ChangePlan.Step step(Scaling.Expected expected) {
        Quorum quorum = expected.after().quorum();
        return new ChangePlan.Step(
                expected.masternode().name(), expected.step(), quorum.members(), quorum.spare());
    }

    private List<String> held() {
        List<String> held = new ArrayList<>();
        boolean isIdle = prospect.waves().isEmpty() && scaling.isEmpty();
        if (pass.input().spec().rollout().paused() && !isIdle) {
            held.add("spec.rollout.paused blocks all changes until it is set to false");
        }
        held.addAll(sleepers.words());
        if (holdsAtCanaries() && pass.input().spec().rollout().promotion() == Promotion.MANUAL) {
            held.add("the rollout holds at its canaries until timenet promote");
        }
        if (!prospect.waves().isEmpty()) {
            KnownRules.refusal(pass.input().previous(), pass.input().desired().image())
                    .ifPresent(held::add);
            MaintenanceWindow.opening(pass, pass.input().desired().id())
                    .map("the waves wait for rollout.window, which opens "::concat)
                    .ifPresent(held::add);
        }
        if (pass.failedRevision().filter(pass.input().desired().id()::equals).isPresent()) {
            held.add(
                    "%s failed on this network and is not retried: change the spec, or set rollout.restartAt"
                            .formatted(pass.input().desired().image()));
        }
        RolloutInput end = scaling.isEmpty() ? pass.input() : scaling.getLast().after();
        Roster left = end.roster();
        Stream.concat(
                        left.joining().stream().flatMap(one -> refusal(one, true).stream()),
                        left.leaving().stream().flatMap(one -> refusal(one, false).stream()))
                .distinct()
                .forEach(held::add);
        boolean mayLeave = left.leaving().stream().anyMatch(one -> refusal(one, false).isEmpty());
        if (mayLeave) {
            held.add(
                    Departures.refusal(pass.input())
                            .or(end::question)
                            .orElse(
                                    "a network never has fewer than three masternodes: "
                                            + Words.few(names(left.leaving().stream()))
                                            + " cannot leave"));
        }
        scaling.stream()
                .flatMap(expected ->
                        pass
                                .input()
                                .enrolment()
                                .obstacle(expected.masternode().name())
                                .map(Obstacle::words)
                                .stream())
                .distinct()
                .forEach(held::add);
        return held;
    }

    private Optional<String> refusal(Masternode masternode, boolean joins) {
        return Admittance.refusal(pass.input().spec().chain(), masternode.tier(), joins);
    }

    private boolean losesData(Masternode masternode) {
        TimeNetworkSpec spec = pass.input().spec();
        return spec.masternodes().stream()
                .filter(pool -> pool.name().equals(masternode.pool()))
                .map(pool -> pool.storage().reclaimOn(spec.chain().network()))
                .anyMatch(ReclaimPolicy.DELETE::equals);
    }

    private List<String> permanent() {
        List<String> permanent = new ArrayList<>();
        String image = pass.input().desired().image();
        pass.stable()
                .map(Revision::image)
                .filter(before -> !before.equals(image) && !prospect.waves().isEmpty())
                .ifPresent(before ->
                        permanent.add(
                                "once all masternodes run %s, they may store what %s cannot read"
                                        .formatted(image, before)));
        those(ScalingStep.REMOVING)
                .map(Scaling.Expected::masternode)
                .filter(this::losesData)
                .forEach(one -> permanent.add("the chain data of " + one.name() + " is deleted"));
        those(ScalingStep.LEAVING)
                .map(expected -> expected.masternode().name())
                .forEach(name ->
                        permanent.add(name + " is deregistered: it must register again to return"));
        return permanent;
    }
}
