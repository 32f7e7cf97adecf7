package io.timecoin.simulator;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.codec.MessageCodec;
import io.timecoin.simulator.network.NetworkObserver;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Counts what a start, an idle minute and a wave of restarts cost each voter of a simulated network with 10-minute
 * blocks. All nodes run the real core, and the counts do not depend on the machine.
 */
public final class VoterCosts implements NetworkObserver {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** All processes start within this time, as Pods do. */
    private static final Duration START_SPREAD = Duration.ofSeconds(10);

    private static final Duration RESTART_TIME = Duration.ofSeconds(5);
    private static final Duration LATENCY = Duration.ofMillis(10);

    enum Activity {
        /** The first minute of a network that was down, in which all connect. */
        START,
        IDLE_MINUTE,
        /** One minute, in which as many voters as the quorum can spare are told to stop at once, and start again. */
        WAVE
    }

    /** What a node receives and checks. Bytes are those of the CBOR encoding, without TLS and TCP. */
    enum Unit {
        MESSAGES,
        BYTES,
        SIGNATURE_CHECKS
    }

    private record Counter(Activity activity, Unit unit) {}

    private final MessageCodec codec = new MessageCodec();

    /** A broadcast is encoded once for all its receivers. */
    private final IdentityHashMap<Message, Integer> sizes = new IdentityHashMap<>();

    private final Map<Counter, Long> totals = new HashMap<>();
    private final Set<VirtualNode> stopping = new HashSet<>();
    private final VirtualNetwork network;
    private Optional<Activity> current = Optional.empty();

    private VoterCosts(int voters) {
        network =
                new VirtualNetwork(
                        voters, MINUTE.multipliedBy(10), 1, this, AdmissionRule.CLOSED, RuleSet.NEWEST, List.of());
    }

    /** Prints the table for each number of voters in the arguments. */
    public static void main(String[] arguments) {
        System.out.println("| Voters | Activity | Messages | kB | Signature checks |");
        System.out.println("|---|---|---|---|---|");
        for (String voters : arguments) {
            VoterCosts costs = measure(Integer.parseInt(voters));
            for (Activity activity : Activity.values()) {
                System.out.printf(
                        Locale.ROOT,
                        "| %s | %s | %,.0f | %,.0f | %,.0f |%n",
                        voters,
                        activity.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                        costs.perNode(activity, Unit.MESSAGES),
                        costs.perNode(activity, Unit.BYTES) / 1_000,
                        costs.perNode(activity, Unit.SIGNATURE_CHECKS));
            }
        }
    }

    static VoterCosts measure(int voters) {
        VoterCosts costs = new VoterCosts(voters);
        costs.decideFirstBlock();
        costs.count(Activity.START, costs::startAll);
        costs.count(Activity.IDLE_MINUTE, () -> {});
        costs.count(Activity.WAVE, costs::stopWave);
        return costs;
    }

    /** The mean of all voters. */
    double perNode(Activity activity, Unit unit) {
        return (double) totals.getOrDefault(new Counter(activity, unit), 0L) / network.nodes().size();
    }

    private void count(Activity activity, Runnable beginning) {
        current = Optional.of(activity);
        beginning.run();
        network.run(MINUTE);
        sizes.clear();
        current = Optional.empty();
        int peers = network.nodes().size() - 1;
        if (!stopping.isEmpty()
                || !network.nodes().stream().allMatch(node -> node.isUp() && node.status().peers().size() == peers)) {
            throw new Violation(activity + " takes longer than its minute");
        }
    }

    /** A chain without a block has no certificate, which is the largest thing that new peers could exchange. */
    private void decideFirstBlock() {
        network.conditions().latency(LATENCY, LATENCY);
        for (VirtualNode node : network.nodes()) {
            node.config().configure(PeerSettings.defaults());
            node.config().onSignatureCheck(() -> add(Unit.SIGNATURE_CHECKS, 1));
        }
        network.startAll();
        network.poll(MINUTE, () -> network.reached(1), "the first block");
        network.crashAll();
    }

    private void startAll() {
        List<VirtualNode> nodes = network.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            VirtualNode node = nodes.get(i);

            network.after(START_SPREAD.multipliedBy(i).dividedBy(nodes.size()), () -> network.start(node));
        }
    }

    private void stopWave() {
        List<VirtualNode> wave = network.nodes().subList(0, network.nodes().size() - network.members().quorum());
        stopping.addAll(wave);
        wave.forEach(node -> node.requestShutdown(_ -> restartSoon(node)));
    }

    private void restartSoon(VirtualNode node) {
        stopping.remove(node);
        network.after(RESTART_TIME, () -> network.start(node));
    }

    @Override
    public void beforeEvent(VirtualNode node, NodeEvent event) {
        if (current.isPresent() && event instanceof NodeEvent.Peers(PeerEvent.MessageReceived(_, Message message))) {
            add(Unit.MESSAGES, 1);
            add(Unit.BYTES, sizes.computeIfAbsent(message, _ -> codec.encode(message, Encoding.CBOR).length));
        }
    }

    @Override
    public void performed(VirtualNode node, NodeEffect effect) {}

    private void add(Unit unit, long amount) {
        current.ifPresent(activity -> totals.merge(new Counter(activity, unit), amount, Long::sum));
    }
}
