package io.timecoin.operator.rollout.plan;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.network.Quorum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Groups the masternodes into ordered waves (rollouts.md, Waves).
 *
 * <ol>
 *   <li>With AllAtOnce, all remaining masternodes form one wave.
 *   <li>Masternodes whose replacement costs the quorum nothing go first, and do not count toward the wave's width.
 *   <li>Ready nodes of tier None serve clients, and have their own budget: half of them per wave, and only one
 *       until the canaries are upgraded. The last ready one waits for the others to become ready.
 *   <li>The budget is n − q − down, the number of live voters beyond q. Without budget no live voter restarts.
 *   <li>The width is min(maxUnavailable, max(1, budget − reserve)), and at most the number of missing canaries until
 *       those are upgraded.
 *   <li>Pools go from the lowest tier to the highest. If the lowest remaining tier can fill a wave from one zone, the
 *       wave stays in that zone, so that a simultaneous failure of the zone costs less.
 * </ol>
 *
 * <p>Only the first wave is executed; the later ones are a forecast that assumes every wave succeeds.
 */
public final class Planner {
    private final Quorum quorum;
    private final WaveLimits limits;
    private final int own;
    private final int rpcNodes;

    private Planner(Network network, WaveLimits limits) {
        this.quorum = network.quorum();
        this.own = network.masternodes().size();
        this.rpcNodes =
                network.masternodes(one -> one.tier() == Tier.NONE && !one.hibernated()).size();
        this.limits = limits;
    }

    /**
     * Plans the waves to a revision: none if it is assigned everywhere, and an empty first one if nothing may restart.
     *
     * @param target the ID of the revision
     */
    public static List<List<String>> plan(Network network, String target, WaveLimits limits) {
        return plan(network, target, limits, network.live(), network::isFreeToReplace);
    }

    /** Plans the waves for a stopped network, assuming that all of its masternodes are live again. */
    public static List<List<String>> planOnceLive(
            Network network, String target, WaveLimits limits) {
        return plan(network, target, limits, network.quorum().members(), _ -> false);
    }

    private static List<List<String>> plan(
            Network network,
            String target,
            WaveLimits limits,
            int live,
            Predicate<Masternode> isFree) {
        List<Masternode> left = network.masternodes(masternode -> !masternode.isAssigned(target));
        if (left.isEmpty()) {
            return List.of();
        }
        if (limits.strategy() == RolloutStrategy.ALL_AT_ONCE) {
            return List.of(left.stream().map(Masternode::name).toList());
        }
        return new Planner(network, limits).plan(network, target, left, live, isFree);
    }

    private List<List<String>> plan(
            Network network,
            String target,
            List<Masternode> left,
            int live,
            Predicate<Masternode> isFree) {
        SequencedMap<String, Masternode> charged = new LinkedHashMap<>();
        SequencedMap<String, Masternode> serving = new LinkedHashMap<>();
        List<String> wave = new ArrayList<>();
        for (Masternode masternode : inOrder(left)) {
            if (servesClients(masternode)) {
                serving.put(masternode.name(), masternode);
            } else if (isFree.test(masternode)) {
                wave.add(masternode.name());
            } else {
                charged.put(masternode.name(), masternode);
            }
        }
        Canaries canaries = Canaries.of(network, target);
        Set<String> candidates =
                canaries.left().stream().map(Masternode::name).collect(Collectors.toSet());
        int missing = canaries.missing(limits.canary());
        int budget = live - quorum.votes();
        int rpcBudget = rpcBudget(network, left);
        boolean areCanariesVoters = Collections.disjoint(candidates, serving.keySet());
        boolean hasRpcCanary = hasRpcCanary(network, target, wave);

        List<List<String>> waves = new ArrayList<>();
        do {
            // The canaries can take several waves, which must not reach all RPC nodes.
            if (missing <= 0 || !areCanariesVoters || !hasRpcCanary) {
                List<String> taken = take(serving, Math.min(rpcBudget, rpcWidth(missing)));
                hasRpcCanary |= !taken.isEmpty();
                wave.addAll(taken);
            }
            wave.addAll(take(charged, width(budget, missing)));
            waves.add(List.copyOf(wave));
            missing -= (int) wave.stream().filter(candidates::contains).count();
            budget = Math.max(1, quorum.faultTolerance());
            rpcBudget = rpcNodes;
            wave.clear();
        } while (!charged.isEmpty() || !serving.isEmpty());
        return waves;
    }

    private static boolean hasRpcCanary(Network network, String target, List<String> wave) {
        return network.masternodes(one -> one.tier() == Tier.NONE).stream()
                .anyMatch(one -> wave.contains(one.name()) || isAssignedExactly(one, target));
    }

    /** Also true while it is still restarting; false in a pool that the revision leaves alone. */
    private static boolean isAssignedExactly(Masternode masternode, String target) {
        return !masternode.hibernated()
                && masternode.isAssigned(target)
                && masternode.assigned().equals(Optional.of(target));
    }

    private static boolean servesClients(Masternode masternode) {
        return masternode.tier() == Tier.NONE && masternode.ready();
    }

    /** Keeps one RPC node ready. The last one restarts only if the wave replaces no other that could take over. */
    private static int rpcBudget(Network network, List<Masternode> left) {
        int ready = network.masternodes(Planner::servesClients).size();
        boolean othersReturn =
                left.stream().anyMatch(one -> one.tier() == Tier.NONE && !one.ready());
        return ready == 1 && !othersReturn ? 1 : Math.max(0, ready - 1);
    }

    private int rpcWidth(int missingCanaries) {
        return missingCanaries > 0 || limits.strategy() == RolloutStrategy.ONE_BY_ONE
                ? 1
                : Math.max(1, rpcNodes / 2);
    }

    private static List<Masternode> inOrder(List<Masternode> masternodes) {
        return masternodes.stream().sorted(Comparator.comparing(Masternode::tier)).toList();
    }

    private int width(int budget, int missingCanaries) {
        int width = limits.width(quorum, own, budget);
        return missingCanaries > 0 ? Math.min(width, missingCanaries) : width;
    }

    /** Removes the next wave from the remaining masternodes and returns it. */
    private static List<String> take(SequencedMap<String, Masternode> left, int width) {
        List<String> wave = fromOneZone(left, width);
        if (wave.isEmpty()) {
            wave = left.keySet().stream().limit(width).toList();
        }
        wave.forEach(left::remove);
        return wave;
    }

    /** Returns a wave of this width from one zone of the lowest tier; empty if no zone has enough masternodes. */
    private static List<String> fromOneZone(SequencedMap<String, Masternode> left, int width) {
        Map<String, List<String>> zones = new LinkedHashMap<>();
        for (Masternode masternode : left.values()) {
            if (width < 2 || masternode.tier() != left.firstEntry().getValue().tier()) {
                break;
            }
            if (masternode.zone().isPresent()) {
                List<String> zone =
                        zones.computeIfAbsent(masternode.zone().get(), _ -> new ArrayList<>());
                zone.add(masternode.name());
                if (zone.size() == width) {
                    return zone;
                }
            }
        }
        return List.of();
    }
}
