package io.timecoin.timecli.wallet.session;

import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Checks that a node is synced, because one that is behind shows a stale balance and misses payments. Also warns if the
 * chain's block times lag, because they date the payments.
 */
public record NodeSync(CliContext context, RpcClient client, Genesis genesis) {
    /** Enough for a node that has just restarted. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private static final String LAG_WARNING =
            "warning: block times lag: the newest block is dated %s, because the chain is catching up or halted."
                    + " A payment gets the date of its block, also for history --from and --to";

    /**
     * Waits for a node that is syncing. Warns of one without peers, which cannot know whether it is behind.
     *
     * @throws CommandException if it has not caught up in time, or cannot without manual action
     */
    public void await(Duration timeout) throws RpcException, InterruptedException {
        synced(timeout).flatMap(NodeSync::problem).ifPresent(this::warn);
    }

    /** As {@link #await}, but also refuses a node without peers: for results that are stored. */
    public void require() throws RpcException, InterruptedException {
        Optional<String> problem = synced(DEFAULT_TIMEOUT).flatMap(NodeSync::problem);
        if (problem.isPresent()) {
            throw refusal(problem.get());
        }
    }

    /**
     * Warns at once if the node may be behind, and returns whether it has caught up. One that sees no quorum may be cut
     * off from voters that continue.
     */
    public boolean check() throws RpcException, InterruptedException {
        Optional<NodeStatus> status = status();
        status.ifPresent(this::warnOfLag);
        Optional<String> problem = status.flatMap(known -> problem(known).or(new QuorumView(known)::missing));
        problem.ifPresent(this::warn);
        return problem.isEmpty();
    }

    private Optional<NodeStatus> synced(Duration timeout) throws RpcException, InterruptedException {
        Instant deadline = context.clock().instant().plus(timeout);
        Optional<NodeStatus> status = status();
        while (status.isPresent() && !status.get().synced()) {
            NodeStatus behind = status.get();
            if (behind.halted().isPresent()
                    || behind.readiness().conflicts()
                    || !context.clock().instant().isBefore(deadline)) {
                throw refusal(problem(behind).orElseThrow());
            }
            Thread.sleep(POLL_INTERVAL);
            status = status();
        }
        status.ifPresent(this::warnOfLag);
        return status;
    }

    /** The old head of a node that may be behind says nothing about the chain. */
    private void warnOfLag(NodeStatus status) {
        Duration interval = Duration.ofSeconds(genesis.blockIntervalSeconds());
        status.chain()
                .laggingHeadTime(interval, context.clock().instant())
                .filter(_ -> problem(status).isEmpty())
                .map(LAG_WARNING::formatted)
                .ifPresent(context.terminal()::printErr);
    }

    static Optional<String> problem(NodeStatus status) {
        long height = status.chain().height();
        if (!status.synced()) {
            return Optional.of(
                    "the node is not synced, at height %d: it %s".formatted(height, status.readiness().reason()));
        }
        return status.peers().isEmpty() && !status.readiness().ready()
                ? Optional.of("the node has no peers, so it may be behind at height " + height)
                : Optional.empty();
    }

    /** Returns the node's status; empty behind a proxy that forwards only JSON-RPC. */
    private Optional<NodeStatus> status() throws RpcException, InterruptedException {
        try {
            return Optional.of(client.status());
        } catch (RpcException e) {
            if (!servesNoStatus(e)) {
                throw e;
            }
            warn("cannot tell whether the node is synced, because GET /status failed with " + e.reason());
            return Optional.empty();
        }
    }

    static boolean servesNoStatus(RpcException failure) {
        return failure.reason().startsWith("HTTP_") || failure.reason().equals(RpcException.MALFORMED);
    }

    private void warn(String problem) {
        context.terminal().printErr("warning: " + problem + "; recent payments may be missing");
    }

    private static CommandException refusal(String problem) {
        return CommandException.notFound(
                problem + ". Nothing was changed; try again later, or choose another node with --rpc-url");
    }
}
