package io.timecoin.operator.platform;

import io.timecoin.api.Amounts;
import io.timecoin.api.Calls;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.api.WalletCalls;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.CollateralState;
import io.timecoin.crds.v1alpha1.status.CollateralStatus;
import io.timecoin.crds.v1alpha1.status.ScalingStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Maintains {@code status.collateral}. An entry comes from a stored registration, and stays in the status until its
 * output is spent: the registration itself is replaced by the deregistration, or lost with the key.
 */
public final class CollateralTracker {
    /** Keeps the list under 50 KB. The owner's wallet shows every output. */
    static final int MAX_ENTRIES = 100;

    private final TimeNetworkSpec spec;
    private final NetworkType network;
    private final Supplier<Map<String, Transaction>> sent;
    private final Supplier<Optional<NodeAccess>> syncedNode;

    /**
     * Creates a tracker that asks no node unless there is collateral to track.
     *
     * @param sent supplies {@link RegistrationStore#all}
     */
    public CollateralTracker(
            TimeNetworkSpec spec, Supplier<Map<String, Transaction>> sent, Supplier<Optional<NodeAccess>> syncedNode) {
        this.spec = spec;
        this.network = GenesisFile.networkType(spec.chain().network());
        this.sent = sent;
        this.syncedNode = syncedNode;
    }

    /** Returns the decided status with its collateral. Without a synced node, the entries stay as they were. */
    public TimeNetworkStatus addTo(TimeNetworkStatus decided, TimeNetworkStatus previous) {
        boolean isUsed =
                decided.scaling() != null
                        || !previous.collateral().isEmpty()
                        || spec.masternodes().stream().anyMatch(pool -> pool.collateralAddress() != null);
        List<CollateralStatus> entries =
                isUsed && isDue(decided, previous)
                        ? refresh(
                                Optional.ofNullable(decided.scaling()).map(ScalingStatus::masternode),
                                previous.collateral())
                        : previous.collateral();
        return decided.toBuilder().collateral(entries).build();
    }

    /** Once per block, and while scaling. Never during a rollout, which a call to a stopping node would delay. */
    private static boolean isDue(TimeNetworkStatus decided, TimeNetworkStatus previous) {
        boolean isRollingOut = decided.rollout() != null && decided.rollout().completedAt() == null;
        return !isRollingOut
                && (decided.scaling() != null
                        || previous.scaling() != null
                        || !height(decided).equals(height(previous)));
    }

    private static Optional<Long> height(TimeNetworkStatus status) {
        return Optional.ofNullable(status.chain()).map(ChainStatus::height);
    }

    private List<CollateralStatus> refresh(Optional<String> scaled, List<CollateralStatus> known) {
        Map<String, Collateral> stored = new TreeMap<>();
        sent.get()
                .forEach((masternode, transaction) ->
                        Collateral.lockedBy(transaction, network)
                                .ifPresent(collateral -> stored.put(masternode, collateral)));
        Map<String, CollateralStatus> byTxid = new LinkedHashMap<>();
        known.forEach(entry -> byTxid.put(entry.txid(), entry));
        stored.values().stream()
                .filter(Collateral::isCold)
                .map(CollateralTracker::locked)
                .forEach(entry -> byTxid.putIfAbsent(entry.txid(), entry));
        List<CollateralStatus> candidates = List.copyOf(byTxid.values());
        // The next action may replace the registration of the masternode that is being scaled.
        Predicate<CollateralStatus> isScaled = entry -> scaled.filter(entry.masternode()::equals).isPresent();
        List<CollateralStatus> unchecked = candidates.stream().filter(isScaled.or(known::contains)).toList();
        List<CollateralStatus> entries;
        try {
            entries = check(candidates, stored).orElse(unchecked);
        } catch (RpcException e) {
            entries = unchecked.stream().map(entry -> outdated(entry, e)).toList();
        }
        return entries.stream()
                .sorted(
                        Comparator.comparing(isScaled.negate()::test)
                                .thenComparing(entry -> entry.state() == CollateralState.LOCKED))
                .limit(MAX_ENTRIES)
                .toList();
    }

    /** Returns the unspent candidates in their present state; empty if no node is synced. */
    private Optional<List<CollateralStatus>> check(List<CollateralStatus> candidates, Map<String, Collateral> stored)
            throws RpcException {
        Optional<NodeAccess> access = candidates.isEmpty() ? Optional.empty() : syncedNode.get();
        if (access.isEmpty()) {
            return Optional.empty();
        }
        try (RpcClient node = new RpcClient(access.get())) {
            List<CollateralStatus> unspent = new ArrayList<>();
            for (CollateralStatus entry : candidates) {
                if (isUnspent(node, entry)) {
                    boolean isLocked =
                            isLatest(entry, stored)
                                    && node.find(WalletCalls.masternode(PublicKey.fromHex(entry.publicKey())))
                                            .isPresent();
                    unspent.add(withState(entry, isLocked ? CollateralState.LOCKED : CollateralState.RELEASED));
                }
            }
            return Optional.of(unspent);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static boolean isUnspent(RpcClient node, CollateralStatus entry) throws RpcException, InterruptedException {
        return node.find(Calls.outputState(Collateral.outpoint(Hash.fromHex(entry.txid()))))
                .filter(state -> state.finalSpender().isEmpty())
                .isPresent();
    }

    /** A masternode that has joined again is registered with other collateral. */
    private static boolean isLatest(CollateralStatus entry, Map<String, Collateral> stored) {
        return Optional.ofNullable(stored.get(entry.masternode()))
                .map(collateral -> collateral.txid().toHex().equals(entry.txid()))
                .orElseGet(() -> entry.state() == CollateralState.LOCKED);
    }

    private static CollateralStatus locked(Collateral collateral) {
        return new CollateralStatus(
                collateral.member().name(),
                collateral.member().publicKey().toHex(),
                collateral.coin().owner().toString(),
                Amounts.text(collateral.coin().value()),
                collateral.txid().toHex(),
                CollateralState.LOCKED,
                null);
    }

    private static CollateralStatus withState(CollateralStatus entry, CollateralState state) {
        String message =
                switch (state) {
                    case LOCKED -> null;
                    case RELEASED ->
                            "%s has left; the wallet of %s can spend its %s TIME: time-cli wallet balance, then time-cli send ADDRESS AMOUNT"
                                    .formatted(entry.masternode(), entry.address(), entry.amount());
                };
        return with(entry, state, message);
    }

    private static CollateralStatus outdated(CollateralStatus entry, RpcException cause) {
        return with(
                entry,
                entry.state(),
                "this state may be outdated, and is checked again at the next block: " + cause.getMessage());
    }

    private static CollateralStatus with(CollateralStatus entry, CollateralState state, @Nullable String message) {
        return new CollateralStatus(
                entry.masternode(), entry.publicKey(), entry.address(), entry.amount(), entry.txid(), state, message);
    }
}
