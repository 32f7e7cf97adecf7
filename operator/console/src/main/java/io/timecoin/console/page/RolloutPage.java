package io.timecoin.console.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.crds.v1alpha1.status.GateStatus;
import io.timecoin.crds.v1alpha1.status.MemberStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.gates.GateName;
import io.timecoin.operator.rollout.reconcile.Promotions;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Builds the rollout page, which shows the current or last rollout for each masternode. */
final class RolloutPage {
    /** The number of events shown: roughly the last ten rollouts of a small network. */
    private static final int EVENTS = 100;

    private final NetworkSnapshot snapshot;

    private RolloutPage(NetworkSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    static ObjectNode of(NetworkSnapshot snapshot) {
        return new RolloutPage(snapshot).json();
    }

    private ObjectNode json() {
        ObjectNode json = OverviewPage.header(snapshot);
        Optional<RolloutStatus> rollout = Optional.ofNullable(snapshot.status().rollout());
        json.put("goesOn", rollout.filter(one -> one.completedAt() == null).isPresent());
        json.put("held", rollout.flatMap(Promotions::hold).isPresent());
        ArrayNode masternodes = json.putArray("masternodes");
        ArrayNode gates = json.putArray("gates");
        rollout.ifPresent(known -> {
            snapshot.nodes()
                    .forEach(node -> masternodes.add(masternode(node, known, gates.objectNode())));
            gates(known, gates);
        });
        List<String> events = snapshot.events();
        ArrayNode told = json.putArray("events");
        Collections.unmodifiableList(
                        events.subList(Math.max(0, events.size() - EVENTS), events.size()))
                .reversed()
                .forEach(told::add);
        return json;
    }

    private ObjectNode masternode(
            NetworkSnapshot.Node node, RolloutStatus rollout, ObjectNode json) {
        Optional<MemberStatus> member =
                snapshot.status().members().stream()
                        .filter(one -> one.pod().equals(node.name()))
                        .findFirst();
        boolean hasIt =
                member.map(MemberStatus::revision).filter(rollout.revision()::equals).isPresent();
        String failure = Objects.requireNonNullElse(rollout.failure(), "");
        String waitingFor = Objects.requireNonNullElse(rollout.waitingFor(), "");
        json.put("name", node.name())
                .put("version", node.status().map(NodeStatus::version).orElse(""))
                .put("height", node.height())
                .put("state", state(node.name(), rollout, hasIt));
        if (mentions(failure, node.name())) {
            json.put("failure", failure);
        }
        if (mentions(waitingFor, node.name())) {
            json.put("waitingFor", waitingFor);
        }
        return json;
    }

    private static String state(String name, RolloutStatus rollout, boolean hasIt) {
        if (rollout.completedAt() == null && rollout.upgrading().contains(name)) {
            return "in work";
        }
        if (hasIt) {
            return "done";
        }
        return rollout.completedAt() == null && rollout.step() != RolloutStep.ROLLING_BACK
                ? "to come"
                : "as before";
    }

    /** Whether a message mentions a masternode. */
    private static boolean mentions(String sentence, String masternode) {
        return Pattern.compile("(?<![\\w-])" + Pattern.quote(masternode) + "(?![\\w-])")
                .matcher(sentence)
                .find();
    }

    private static void gates(RolloutStatus rollout, ArrayNode list) {
        for (GateName gate : GateName.values()) {
            Optional<GateStatus> result =
                    rollout.gates().stream()
                            .filter(one -> one.name().equals(gate.text()))
                            .findFirst();
            list.addObject()
                    .put("name", gate.text())
                    .put(
                            "holds",
                            result.map(GateStatus::passed)
                                    .orElse(rollout.step() == RolloutStep.COMPLETE))
                    .put("waitsFor", result.map(GateStatus::message).orElse(""));
        }
    }
}
