package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.spec.ChainNetwork;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.EarlyBlockStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.chain.EarlySlots;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides when a rollout asks its voters for the next block before its slot (early-blocks.md).
 *
 * <p>Such a block proves a change as any other does, except that the release opens a slot by its own clock. So the
 * status records the request, and no upgrade is finalized until a later block has come on schedule.
 */
public final class EarlyBlocks {
    /**
     * The least time between two blocks. Votes for the first still arrive and are polled meanwhile, and may make the
     * second unnecessary. A slot that opens this soon is not worth a request either.
     */
    public static final Duration SPACING = Duration.ofSeconds(5);

    private EarlyBlocks() {}

    /** Whether the spec wants early blocks, and its block interval allows them. */
    private static boolean areEnabled(TimeNetworkSpec spec) {
        boolean isTestnet = spec.chain().network() == ChainNetwork.TESTNET;
        return Objects.requireNonNullElse(spec.rollout().gates().blocks().early(), isTestnet)
                && EarlySlots.limit(spec.chain().blockInterval().duration()) > 0;
    }

    /** Whether a rollout will probably get early blocks. The stored status decides, so that a plan needs no poll. */
    public static boolean areExpected(ReconcileContext context) {
        return apply(context) && wereSupported(context);
    }

    private static boolean wereSupported(ReconcileContext context) {
        ChainStatus stored = context.input().previous().chain();
        return stored != null && stored.earlyBlocksSupported();
    }

    /** Whether the spec and the owners allow early blocks. A first start has none: it begins at its genesis time. */
    private static boolean apply(ReconcileContext context) {
        Network network = context.network();
        return areEnabled(context.input().spec())
                && context.stable().isPresent()
                && network.hasWholeChain()
                && !network.isShared();
    }

    /**
     * Returns the requests for the next block, if it may come now. Call it only if a block is all that a rollout lacks.
     */
    public static List<Action.RequestBlock> request(ReconcileContext context) {
        Network network = context.network();
        List<Masternode> voters = network.masternodes(one -> network.isVoter(one) && network.isLive(one));
        boolean isAllowed =
                apply(context)
                        && network.hasOwnQuorum()
                        && isTimely(context)
                        && areSupported(context.input().roster().all())
                        && network.statuses(voters::contains).noneMatch(status -> status.earlyBlocks().backlogged());
        return isAllowed
                ? voters.stream().map(one -> new Action.RequestBlock(one.name(), network.height() + 1)).toList()
                : List.of();
    }

    private static boolean isTimely(ReconcileContext context) {
        Instant now = context.now();
        Instant advancedAt = context.input().chain().status().advancedAt();
        return (advancedAt == null || !now.isBefore(advancedAt.plus(SPACING)))
                && nextSlot(context)
                        .filter(slot -> slot.isAfter(now.plus(SPACING)))
                        .filter(slot -> EarlySlots.allows(context.input().blockInterval(), slot, now))
                        .isPresent();
    }

    /**
     * An older release bounds the head of a lost store by the clock, also in the repair of a node that is down. So a
     * masternode that does not answer must share its revisions with one that does.
     */
    private static boolean areSupported(List<Masternode> masternodes) {
        List<Masternode> supporting =
                masternodes.stream().filter(one -> one.status().filter(EarlyBlocks::supports).isPresent()).toList();
        return masternodes.stream()
                .allMatch(one ->
                        one.status()
                                .map(EarlyBlocks::supports)
                                .orElseGet(() ->
                                        revisions(one)
                                                .allMatch(
                                                        id -> supporting.stream().anyMatch(other -> other.runs(id)))));
    }

    private static boolean supports(NodeStatus status) {
        return status.earlyBlocks().supported();
    }

    private static Stream<String> revisions(Masternode masternode) {
        return Stream.concat(masternode.assigned().stream(), masternode.instance().map(Instance::revision).stream());
    }

    /**
     * Returns the status with {@code chain.earlyBlock}, which records a request among the actions before it is sent.
     */
    public static TimeNetworkStatus addTo(TimeNetworkStatus status, ReconcileContext context, List<Action> actions) {
        Optional<Long> height =
                actions.stream()
                        .flatMap(action ->
                                action instanceof Action.RequestBlock request
                                        ? Stream.of(request.height())
                                        : Stream.empty())
                        .findFirst()
                        .or(() -> lastRequested(context));
        EarlyBlockStatus early =
                height.flatMap(last -> nextSlot(context).map(slot -> new EarlyBlockStatus(last, slot))).orElse(null);
        boolean isSupported =
                context.network()
                        .statuses(_ -> true)
                        .map(EarlyBlocks::supports)
                        .reduce(Boolean::logicalAnd)
                        .orElseGet(() -> wereSupported(context));
        ChainStatus chain = status.chain();
        return chain == null ? status : status.toBuilder().chain(chain.withEarlyBlocks(early, isSupported)).build();
    }

    /**
     * Returns since when a completed upgrade may be finalized; empty until a block has come on schedule.
     *
     * @param completed when its rollout completed
     */
    public static Optional<Instant> finalizableSince(ReconcileContext context, Instant completed) {
        if (lastRequested(context).isPresent()) {
            return Optional.empty();
        }
        return Optional.ofNullable(context.input().chain().status().advancedAt())
                .filter(block -> mayDelayFinalization(context) && block.isAfter(completed))
                .or(() -> Optional.of(completed));
    }

    /** Whether the chain can have early blocks. The spec does not say, because it may have changed since a request. */
    public static boolean mayDelayFinalization(ReconcileContext context) {
        return EarlySlots.limit(context.input().blockInterval()) > 0;
    }

    /** Returns when the next block is due, if the newest one came early. A wrong clock can put it further ahead. */
    public static Optional<Instant> gapUntil(ReconcileContext context) {
        ChainStatus chain = context.input().chain().status();
        Duration interval = context.input().blockInterval();
        Instant latest = context.now().plus(NodeStatus.Chain.CLOCK_TOLERANCE);
        boolean wasRequested = lastRequested(context).filter(chain::cameEarly).isPresent();
        return Optional.ofNullable(chain.lastBlockTime())
                // The status with the request may have been lost.
                .filter(slot -> wasRequested || (areEnabled(context.input().spec()) && slot.isAfter(latest)))
                .filter(slot -> EarlySlots.allows(interval, slot, latest))
                .map(slot -> slot.plus(interval));
    }

    /** Returns the height of the last requested block, while the chain has no later one. */
    private static Optional<Long> lastRequested(ReconcileContext context) {
        ChainStatus chain = context.input().chain().status();
        return Optional.ofNullable(context.input().previous().chain())
                .map(ChainStatus::earlyBlock)
                .map(EarlyBlockStatus::height)
                .filter(height -> chain.height() <= height);
    }

    private static Optional<Instant> nextSlot(ReconcileContext context) {
        return Optional.ofNullable(context.input().chain().status().lastBlockTime())
                .map(slot -> slot.plus(context.input().blockInterval()));
    }
}
