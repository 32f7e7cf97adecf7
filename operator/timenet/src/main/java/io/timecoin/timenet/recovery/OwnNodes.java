package io.timecoin.timenet.recovery;

import io.timecoin.api.Call;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RecoveryCalls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.node.certificate.recovery.RecoveryRecord;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.rollout.network.Health;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Calls the nodes of the owner who runs the recovery, as far as they respond. Recovery calls are idempotent, so
 * temporary failures are retried.
 */
final class OwnNodes implements AutoCloseable {

    /** How long a node may be busy, restarting or fetching the last blocks. */
    private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration RETRY = Duration.ofSeconds(1);

    /** Polls of a running node before it counts as not answering; one may time out on a busy machine. */
    private static final int POLLS = 5;

    private final NodeClient statuses;
    private final Map<NodeId, RpcClient> clients = new LinkedHashMap<>();
    private final List<NodeStatus> found = new ArrayList<>();

    /** Calls to one node. */
    @FunctionalInterface
    interface Step<T> {
        T take(RpcClient node) throws RpcException, InterruptedException;
    }

    /**
     * @throws CommandException if no node answers
     */
    OwnNodes(List<NodeAccess> nodes, Clock clock) throws InterruptedException {
        statuses = new NodeClient(clock);
        for (NodeAccess node : nodes) {
            poll(node)
                    .ifPresent(status -> {
                        found.add(status);
                        clients.computeIfAbsent(NodeId.fromHex(status.nodeId()), _ -> new RpcClient(node));
                    });
        }
        if (found.isEmpty()) {
            statuses.close();
            throw CommandException.notFound("no node answers: a recovery needs the surviving masternodes running");
        }
    }

    private Optional<NodeStatus> poll(NodeAccess node) throws InterruptedException {
        Optional<NodeStatus> status = status(node);
        for (int polls = 1; status.isEmpty() && polls < POLLS; polls++) {
            Thread.sleep(RETRY);
            status = status(node);
        }
        return status;
    }

    private Optional<NodeStatus> status(NodeAccess node) {
        return statuses.health(node.uri(), "") instanceof Health.Answered answer
                ? Optional.of(answer.status())
                : Optional.empty();
    }

    /** Returns the voters as of the initial poll. */
    Voters voters() {
        return Voters.of(found);
    }

    /** Polls one node's status; empty if it does not respond. */
    Optional<NodeStatus> status(Voter voter) {
        return status(client(voter).node());
    }

    <T> T call(Voter voter, Call<T> call) throws InterruptedException {
        return callWithRetry(voter, node -> node.call(call));
    }

    /** Stages a record on the node, then issues the call that uses it. */
    <T> T call(Voter voter, RecoveryRecord record, Call<T> call) throws InterruptedException {
        return callWithRetry(
                voter,
                node -> {
                    RecoveryCalls.stage(node, record);
                    return node.call(call);
                });
    }

    <T> T callWithRetry(Voter voter, Step<T> step) throws InterruptedException {
        long end = System.nanoTime() + RETRY_TIMEOUT.toNanos();
        while (true) {
            try {
                return step.take(client(voter));
            } catch (RpcException e) {
                boolean temporary =
                        e.isTemporary() || Set.of(RpcException.UNREACHABLE, "HTTP_503").contains(e.reason());
                if (!temporary || System.nanoTime() - end >= 0) {
                    throw new CommandException(
                            ExitCode.FAILED,
                            "%s: %s. Repeating the command continues the recovery"
                                    .formatted(voter.label(), e.getMessage()),
                            e);
                }
                Thread.sleep(RETRY);
            }
        }
    }

    private RpcClient client(Voter voter) {
        return Objects.requireNonNull(clients.get(voter.id()), "only own voters are called");
    }

    @Override
    public void close() {
        clients.values().forEach(RpcClient::close);
        statuses.close();
    }
}
