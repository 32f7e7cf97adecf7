package io.timecoin.operator.rollout.gates;

import io.timecoin.crds.v1alpha1.spec.GatesSpec;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * Evaluates the gates, which are the health checks that each wave of a rollout must pass before the next one starts
 * (rollout-reference.md, Gates). After the last wave, the whole network must pass them once more: that is the final
 * gate.
 *
 * <p>Each {@link Gate} is a pure function from a {@link GateContext} to a {@link Verdict}. {@link Sampling} repeats the
 * evaluation until enough consecutive samples have passed. This class also estimates how long that takes.
 */
public final class Gates {
    /** With {@code when: Auto}, networks with a longer block interval do not wait for blocks in every wave. */
    private static final Duration LONGEST_SHORT_INTERVAL = Duration.ofMinutes(1);

    private Gates() {}

    /** Evaluates all gates. */
    public static GateReport evaluate(GateContext context) {
        return evaluate(context, EnumSet.allOf(GateName.class));
    }

    /**
     * Returns how long the gates take to pass on a healthy network, once the masternodes run.
     *
     * @param isFinalGate whether this is the final gate
     */
    public static Duration expectedWait(TimeNetworkSpec spec, boolean isFinalGate) {
        GatesSpec gates = spec.rollout().gates();
        Duration stable = gates.handshakes().stableFor().duration();
        Duration blocks = BlocksGate.requiresBlocks(spec, isFinalGate) ? blockTime(spec, isFinalGate) : Duration.ZERO;
        Duration samples = gates.interval().duration().multipliedBy(gates.samples());
        return samples.plus(stable.compareTo(blocks) > 0 ? stable : blocks);
    }

    /**
     * Returns how long a healthy chain may take to pass the blocks gate. If heartbeats replace blocks, it is one
     * interval, by when each voter has signed something.
     *
     * @param isFinalGate whether this is the final gate
     */
    public static Duration blockTime(TimeNetworkSpec spec, boolean isFinalGate) {
        int blocks = BlocksGate.requiresBlocks(spec, isFinalGate) ? spec.rollout().gates().blocks().minAdvance() : 1;
        return spec.chain().blockInterval().duration().multipliedBy(blocks);
    }

    /** Whether the block interval is so long that a rollout should wait for as few blocks as it can. */
    public static boolean areBlocksRare(TimeNetworkSpec spec) {
        return spec.chain().blockInterval().duration().compareTo(LONGEST_SHORT_INTERVAL) > 0;
    }

    /** Whether every wave waits for {@code minAdvance} blocks, rather than for heartbeats. */
    public static boolean requiresBlocksInEveryWave(TimeNetworkSpec spec) {
        return BlocksGate.requiresBlocks(spec, false);
    }

    /** Whether the blocks gate needs a signed block in this evaluation, rather than heartbeats. */
    public static boolean requiresBlock(GateContext context) {
        return BlocksGate.requiresBlocks(context, context.isFinalGate())
                || !context.demands().leaders().isEmpty()
                || !context.demands().signers().isEmpty();
    }

    /** Evaluates the given gates. */
    public static GateReport evaluate(GateContext context, Set<GateName> names) {
        Map<GateName, Verdict> verdicts = new EnumMap<>(GateName.class);
        for (GateName name : names) {
            verdicts.put(name, gate(name).evaluate(context));
        }
        return new GateReport(verdicts);
    }

    private static Gate gate(GateName name) {
        return switch (name) {
            case VERSION -> new VersionGate();
            case READY -> new ReadyGate();
            case HANDSHAKES -> new HandshakesGate();
            case STABILITY -> new StabilityGate();
            case MEMBERSHIP -> new MembershipGate();
            case BLOCKS -> new BlocksGate();
            case PAYMENTS -> new PaymentsGate();
            case CLIENTS -> new ClientsGate();
            case AGREEMENT -> new AgreementGate();
        };
    }
}
