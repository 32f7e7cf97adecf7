package io.timecoin.node.core.heartbeat;

import io.timecoin.node.core.state.VoterActivity;
import io.timecoin.node.heartbeat.HeartbeatView;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.TierActivity;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Builds the masternode activity and per-tier statistics of the node's status. */
public record HeartbeatStatus(HeartbeatDriver heartbeats, VoterActivity activity) {
    public List<NodeStatus.MemberActivity> members(Instant now) {
        return heartbeats.view().stream().map(view -> activity.status(view.member(), isActive(view, now))).toList();
    }

    public List<TierActivity> tiers(Instant now) {
        Map<MasternodeTier, List<HeartbeatView>> tiers =
                heartbeats.view().stream()
                        .collect(
                                Collectors.groupingBy(
                                        view -> view.member().tier(),
                                        () -> new EnumMap<>(MasternodeTier.class),
                                        Collectors.toList()));
        return tiers.entrySet().stream().map(tier -> tier(tier.getKey(), tier.getValue(), now)).toList();
    }

    private TierActivity tier(MasternodeTier tier, List<HeartbeatView> views, Instant now) {
        return new TierActivity(
                tier.wireName(),
                views.size(),
                (int) views.stream().filter(view -> isActive(view, now)).count(),
                mean(views, HeartbeatView::uptime),
                mean(views, HeartbeatView::witnesses),
                (int) views.stream().filter(view -> !view.meetsTier()).count());
    }

    private static double mean(Collection<HeartbeatView> views, ToDoubleFunction<HeartbeatView> figure) {
        return views.stream().mapToDouble(figure).average().orElse(0);
    }

    /** Uses verified heartbeats, or the masternode's signatures until the first one, an interval after startup. */
    private boolean isActive(HeartbeatView view, Instant now) {
        return view.verifiedAt().isPresent() ? view.isActive(now) : activity.isActive(view.member(), now);
    }
}
