package io.timecoin.timenet.local;

import io.timecoin.cli.Table;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.ContainerState;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.network.Observation;
import io.timecoin.operator.rollout.status.MemberStates;
import io.timecoin.timenet.output.ResourceText;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Builds the masternode table of a local network.
 *
 * @param supervised whether a supervisor will restart masternodes that are down
 */
record MasternodeTable(Observation observed, boolean supervised, Function<String, String> rpcAddress) {
    private static final List<String> HEADER =
            List.of("NODE", "TIER", "VERSION", "PID", "STATE", "HEIGHT", "HEAD", "PEERS", "RPC", "COMMIT");

    Table table() {
        return new Table(
                HEADER,
                observed.masternodes().stream().map(this::row).toList(),
                List.of("RPC", "TIER", "PID", "HEAD", "COMMIT"));
    }

    private List<String> row(Masternode node) {
        Optional<NodeStatus> answer = node.status();
        return List.of(
                node.name(),
                ResourceText.of(node.tier()),
                answer.map(NodeStatus::version).orElse("-"),
                node.container() instanceof ContainerState.Running
                        ? node.instance().map(Instance::id).map(MasternodeTable::pid).orElse("-")
                        : "-",
                state(node),
                answer.map(said -> Long.toString(said.chain().height())).orElse("-"),
                answer.map(said -> ResourceText.shortHash(said.chain().headHash())).orElse("-"),
                answer.map(said -> Integer.toString(said.peers().size())).orElse("-"),
                rpcAddress.apply(node.name()),
                answer.map(NodeStatus::commit).map(ResourceText::shortCommit).orElse("-"));
    }

    private static String pid(String instance) {
        return instance.substring(0, Math.max(0, instance.indexOf('@')));
    }

    private String state(Masternode node) {
        Optional<String> waitsToStop = node.status().flatMap(NodeStatus::waitsToStop);
        return switch (node.container()) {
            case ContainerState.Running _ when waitsToStop.isPresent() -> "waits to stop " + waitsToStop.get();
            case ContainerState.Running _ when node.ready() -> "ready";
            case ContainerState.Running _ when node.health() instanceof Health.Starting(String progress, _) ->
                    "starting: " + progress;
            case ContainerState.Running _ when node.health().isSlow() -> "not responding";
            case ContainerState.Running _ ->
                    MemberStates.of(Network.of(observed, observed.at()), node)
                            .map(MemberStates::describe)
                            .orElse("starting");
            case ContainerState.Waiting waiting -> supervised ? waiting.name() : "down";
            case ContainerState.Stopped stopped -> stopped.reason();
            case ContainerState.Refused refused -> refused.message();
        };
    }
}
