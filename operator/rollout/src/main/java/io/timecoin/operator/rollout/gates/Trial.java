package io.timecoin.operator.rollout.gates;

import io.timecoin.crds.v1alpha1.spec.GatesSpec;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.GateBaseline;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.network.Revision;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What the gates judge.
 *
 * @param target the revision that the masternodes shall run
 * @param judged names of the masternodes of the wave, or of all at the end; without those excused
 * @param proven those of the judged that earlier waves have passed, with which the others are still compared
 * @param amongThemselves whether all go at once, so that they are measured against each other and not against those
 *     that
 *     still run the old revision
 * @param atTheEnd whether this is the final gate
 * @param baseline where to measure from; empty until the judged masternodes are ready
 */
public record Trial(
        TimeNetworkSpec spec,
        Network network,
        Revision target,
        Set<String> judged,
        Set<String> proven,
        boolean amongThemselves,
        boolean atTheEnd,
        Optional<GateBaseline> baseline,
        Instant now) {

    /** A trial without proven masternodes. */
    public Trial(
            TimeNetworkSpec spec,
            Network network,
            Revision target,
            Set<String> judged,
            boolean amongThemselves,
            boolean atTheEnd,
            Optional<GateBaseline> baseline,
            Instant now) {
        this(spec, network, target, judged, Set.of(), amongThemselves, atTheEnd, baseline, now);
    }

    /** The same trial of more masternodes, which are proven. */
    public Trial widenedTo(Set<String> all) {
        Set<String> others = new TreeSet<>(all);
        others.removeAll(judged);
        return new Trial(
                spec, network, target, all, others, amongThemselves, atTheEnd, baseline, now);
    }

    /** The same masternodes, whatever was measured before. */
    public Trial withoutBaseline() {
        return new Trial(
                spec, network, target, judged, amongThemselves, atTheEnd, Optional.empty(), now);
    }

    /** The same masternodes, judged in one look by the last blocks and the age of their connections. */
    public Trial inRetrospect() {
        GatesSpec gates = spec.rollout().gates();
        GateBaseline current =
                Baselines.take(this, Math.max(0, network.height() - gates.blocks().minAdvance()));
        GateBaseline from =
                new GateBaseline(
                        now.minus(gates.handshakes().stableFor().duration()),
                        current.height(),
                        network.missedSlots(),
                        current.handshakes(),
                        current.failedHandshakes());
        return new Trial(
                spec, network, target, judged, amongThemselves, atTheEnd, Optional.of(from), now);
    }

    List<Masternode> members() {
        return network.masternodes(this::isJudged);
    }

    /** The Pods or processes of the judged masternodes. */
    public Stream<Instance> instances() {
        return members().stream().flatMap(one -> one.instance().stream());
    }

    /** Those of the judged that the chain counts: only they sign. */
    List<Masternode> signers() {
        return network.masternodes(one -> isJudged(one) && network.isCounted(one));
    }

    /** The own masternodes that a judged one should be connected with: those live, and those judged with it. */
    List<Masternode> mesh() {
        return network.masternodes(
                other -> network.isCounted(other) && (network.isLive(other) || isJudged(other)));
    }

    /** All that show their blocks: those of the mesh, and the judged that only follow the chain. */
    List<Masternode> witnesses() {
        return network.masternodes(other -> network.isLive(other) || isJudged(other));
    }

    /**
     * Whether blocks that are missing are no fault of the judged masternodes: the chain has a quorum without them, or none
     * with all of one's own.
     */
    boolean areOthersToBlame() {
        if (!network.isShared()) {
            return false;
        }
        long judgedLive = signers().stream().filter(network::isLive).count();
        return network.lacksOthers() || network.live() - judgedLive >= network.quorum().votes();
    }

    /** Whether a masternode is judged for the first time, so that it is no measure for others. */
    boolean isNew(Masternode masternode) {
        return isJudged(masternode) && !proven.contains(masternode.name());
    }

    boolean isJudged(Masternode masternode) {
        return judged.contains(masternode.name());
    }

    /** How long ago the baseline was taken. */
    public Duration sinceBaseline() {
        return baseline.map(from -> Duration.between(from.at(), now)).orElse(Duration.ZERO);
    }

    /** The first verdict that is no pass, asked for each judged masternode. */
    Verdict each(Function<Masternode, Verdict> gate) {
        return firstProblem(members(), gate);
    }

    /** The same for the answers of the judged; where there is none, it cannot be told. */
    Verdict eachAnswer(AnswerGate gate) {
        return each(masternode ->
                network.answer(masternode)
                        .map(status -> gate.judge(masternode, status))
                        .orElseGet(() -> silent(masternode)));
    }

    /** The same for those that the chain counts. */
    Verdict eachSigner(AnswerGate gate) {
        return eachAnswer((masternode, status) ->
                network.isCounted(masternode) ? gate.judge(masternode, status) : Verdict.pass());
    }

    static <T> Verdict firstProblem(List<T> subjects, Function<T, Verdict> gate) {
        return subjects.stream()
                .map(gate)
                .filter(verdict -> !(verdict instanceof Verdict.Pass))
                .findFirst()
                .orElse(Verdict.pass());
    }

    private static Verdict silent(Masternode masternode) {
        return Verdict.unknown(masternode.name() + " does not answer");
    }

    /** Judges one answer. */
    @FunctionalInterface
    interface AnswerGate {
        Verdict judge(Masternode masternode, NodeStatus status);
    }
}
