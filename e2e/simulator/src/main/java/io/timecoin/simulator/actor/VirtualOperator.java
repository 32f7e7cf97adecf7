package io.timecoin.simulator.actor;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Schedule;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.Rollout;
import io.timecoin.operator.rollout.network.Observation;
import io.timecoin.operator.rollout.network.RegistrationState;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.reconcile.RolloutEvent;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs the real rollout core as the operator of a simulated network. It reads each node through the JSON of {@code GET
 * /status}; spec fields that a scenario does not set have their defaults.
 */
public final class VirtualOperator {

    private static final JsonMapper JSON = JsonMapper.builder().addModule(new JavaTimeModule()).build();

    /** The delay of an immediate requeue. */
    private static final Duration RECONCILE = Duration.ofMillis(100);

    /**
     * The poll interval of an operator that {@link #pollsRarely}, and half of the time around a slot in which it does
     * not.
     */
    private static final Duration RARE_POLL = Duration.ofSeconds(15);

    private final VirtualNetwork network;
    private final Map<String, VirtualPod> pods = new LinkedHashMap<>();
    private final Map<String, VirtualImage> images = new HashMap<>();
    private final List<RolloutEvent> events = new ArrayList<>();
    private final ObjectNode spec = JSON.createObjectNode();
    private final TimeNetwork resource = new TimeNetwork();
    private final Set<Action> submitted = new HashSet<>();
    private Optional<SimulatedRegistrar> registrar = Optional.empty();
    private boolean isStopped;
    private boolean pollsRarely;
    private TimeNetworkStatus status = TimeNetworkStatus.builder().build();

    /** Creates the operator of a network whose nodes have not started. */
    public VirtualOperator(VirtualNetwork network) {
        this(network, network.nodes());
    }

    /** Creates an operator for these nodes only. Like a platform, it has them endorse each other. */
    public VirtualOperator(VirtualNetwork network, List<VirtualNode> own) {
        this.network = network;
        for (VirtualNode node : own) {
            own.forEach(node::endorse);
            VirtualPod pod = new VirtualPod(network, node, pods.size());
            pods.put(pod.name(), pod);
        }
        spec.withObject("/chain")
                .put("network", "Testnet")
                .put("blockInterval", network.blockInterval().toSeconds() + "s");
        spec.withArray("masternodes")
                .addObject()
                .put("name", VirtualPod.POOL)
                .put("tier", "Free")
                .put("replicas", pods.size());
    }

    /** Edits {@code spec.rollout}; it takes effect with the next image. */
    public VirtualOperator configure(Consumer<ObjectNode> rollout) {
        rollout.accept(spec.withObject("/rollout"));
        return this;
    }

    /**
     * Polls rarely while no wave runs and no slot is near. Those polls are most of the cost of a run with slow blocks.
     */
    public VirtualOperator pollsRarely() {
        pollsRarely = true;
        return this;
    }

    /** Opens the chain's admission, with this registrar paying for membership changes. */
    public VirtualOperator scalingWith(SimulatedRegistrar paying) {
        registrar = Optional.of(paying);
        spec.withObject("/chain").put("admission", "Free");
        return this;
    }

    /** Sets {@code spec.chain.join} to the running chain and its head. */
    public VirtualOperator joining() {
        ChainState head = network.highest().disk().head();
        spec.withObject("/chain/join")
                .put("genesisHash", network.chainId().toHex())
                .withObject("/trusted")
                .put("height", head.height())
                .put("hash", head.hash().toHex());
        return this;
    }

    /** Sets the replicas of the pool. It cannot have more than the nodes that this operator was given. */
    public void scale(int replicas) {
        spec.withObject("/masternodes/0").put("replicas", replicas);
        resource.setSpec(JSON.convertValue(spec, TimeNetworkSpec.class));
    }

    /** Stops reconciling. The nodes keep running. */
    public void stop() {
        isStopped = true;
    }

    /** Sets {@code spec.image}; the first call creates the network. */
    public void apply(VirtualImage image) {
        boolean isFirst = images.isEmpty();
        spec.put("image", image.reference());
        resource.setSpec(JSON.convertValue(spec, TimeNetworkSpec.class));
        images.put(Revision.of(resource.getSpec()).id(), image);
        if (isFirst) {
            reconcile();
        }
    }

    public TimeNetworkStatus status() {
        return status;
    }

    /** The rollout of the current spec, once it has begun. */
    public Optional<RolloutStatus> rollout() {
        String image = resource.getSpec().image();
        return Optional.ofNullable(status.rollout()).filter(last -> last.image().equals(image));
    }

    public Condition condition(ConditionType type) {
        return type.findIn(status).orElseThrow(() -> new Violation("the status has no condition " + type.text()));
    }

    public boolean isTrue(ConditionType type) {
        return condition(type).getStatus().equals("True");
    }

    public List<RolloutEvent> events() {
        return List.copyOf(events);
    }

    private void reconcile() {
        if (isStopped) {
            return;
        }
        Observation observed =
                new Observation(
                        pods.values().stream().map(VirtualPod::observe).toList(), registrations(), network.now());
        Decision decision = Rollout.decide(resource, observed, status, network.now());
        status = decision.status();
        events.addAll(decision.events());
        decision.actions().forEach(this::act);
        Duration again = pollsRarely && isBetweenBlocks() ? RARE_POLL : decision.recheckAfter();
        network.after(again.isZero() ? RECONCILE : again, this::reconcile);
    }

    /** Whether nothing is left to do until the next block, and both that and the last are far away. */
    private boolean isBetweenBlocks() {
        RolloutStatus last = status.rollout();
        boolean hasWaves = last == null || (last.step() != RolloutStep.FINAL_GATE && last.completedAt() == null);
        Schedule schedule = network.genesis().schedule();
        return !hasWaves && isFar(schedule.slotOf(network.now())) && isFar(schedule.slotAfter(network.now()));
    }

    private boolean isFar(Instant slot) {
        Duration distance = Duration.between(network.now(), slot);
        return distance.abs().compareTo(RARE_POLL.multipliedBy(2)) > 0;
    }

    private RegistrationState registrations() {
        return registrar.isEmpty()
                ? RegistrationState.NONE
                : new RegistrationState(
                        pods.values().stream()
                                .collect(Collectors.toMap(VirtualPod::name, pod -> pod.node().id().toHex())),
                        Map.of());
    }

    private void act(Action action) {
        VirtualPod pod = Optional.ofNullable(pods.get(action.masternode())).orElseThrow();
        switch (action) {
            case Action.Assign(_, String revision, boolean atOnce, _) ->
                    pod.assign(revision, Optional.ofNullable(images.get(revision)).orElseThrow(), atOnce);
            case Action.DeleteStuck _ -> pod.kill();
            case Action.FinalizeUpgrade _ -> pod.finalizeUpgrade();
            case Action.RequestBlock(_, long height) -> pod.node().deliver(new NodeEvent.SlotRequested(height));
            case Action.Register _ -> submitOnce(action, paying -> paying.register(pod.node()));
            case Action.Deregister _ -> submitOnce(action, paying -> paying.leave(pod.node()));
            case Action.Remove _ -> pod.remove();
            case Action.Recreate _ -> throw new Violation("no masternode was deleted, but: " + action);
            case Action.Terminate _ -> throw new Violation("the spec does not hibernate, but: " + action);
        }
    }

    /** Submits a change only once: the core repeats the action, but the registrar already retries. */
    private void submitOnce(Action action, Consumer<SimulatedRegistrar> change) {
        if (submitted.add(action)) {
            change.accept(registrar.orElseThrow(() -> new Violation("the spec does not scale, but: " + action)));
        }
    }
}
