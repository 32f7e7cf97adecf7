package io.timecoin.operator.rollout;

import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.pass.Action;
import io.timecoin.operator.rollout.pass.Budget;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Sleepers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which masternodes may hibernate now, and which of them are stopped without a graceful shutdown.
 *
 * <p>A masternode in {@code spec.hibernate} that does not contribute to the quorum may hibernate at any time, even
 * while a rollout waits for it. A live voter may only while no rollout is in progress and the quorum can tolerate
 * losing it. A hibernated masternode stays hibernated, regardless of the others.
 */
final class Bedtime {
    private Bedtime() {}

    /**
     * Stops all masternodes immediately if the network hibernates and has all voters of its chain. A shared chain
     * continues, so there they shut down gracefully, one at a time.
     */
    static void end(RolloutPass pass) {
        Network network = pass.network();
        if (pass.input().isAsleep() && network.hasWholeChain()) {
            pass.input().roster().all().stream()
                    .filter(one -> one.instance().isPresent())
                    .forEach(one -> pass.act(new Action.End(one.name())));
        }
    }

    static Sleepers choose(RolloutPass pass) {
        Network network = pass.network();
        int spare = network.live() - network.quorum().votes();
        List<String> asleep = new ArrayList<>();
        Map<String, String> refused = new LinkedHashMap<>();
        for (String name : pass.input().spec().hibernate()) {
            Optional<Masternode> known = find(pass, name);
            boolean isNeeded = known.filter(one -> isUseful(network, one)).isPresent();
            if (known.isEmpty()) {
                refused.put(name, "there is no such masternode");
            } else if (isNeeded && pass.active().isPresent()) {
                refused.put(name, "a rollout is in progress");
            } else if (isNeeded && spare <= 0) {
                refused.put(
                        name,
                        "the quorum cannot tolerate losing another voter; "
                                + Budget.words(network));
            } else {
                spare -= isNeeded ? 1 : 0;
                asleep.add(name);
                if (network.hangs(known.get())) {
                    pass.act(new Action.End(name));
                }
            }
        }
        return new Sleepers(asleep, refused);
    }

    private static Optional<Masternode> find(RolloutPass pass, String name) {
        return pass.input().roster().all().stream()
                .filter(one -> one.name().equals(name))
                .findFirst();
    }

    /** Whether the masternode is a voter that is live, may be live, or is restarting. */
    private static boolean isUseful(Network network, Masternode masternode) {
        return network.isCounted(masternode)
                && switch (network.standing(masternode)) {
                    case LIVE, UNKNOWN, RESTARTING -> true;
                    case IMPAIRED, ASLEEP, DOWN -> false;
                };
    }
}
