package io.timecoin.operator.rollout.plan;

import io.timecoin.operator.rollout.network.Masternode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps a wave in one zone where possible, so that a simultaneous failure of that zone costs less. */
final class Zones {
    private Zones() {}

    /** Removes up to {@code width} masternodes from the front of a queue, or from one zone of its first tier. */
    static List<Masternode> take(List<Masternode> queue, int width) {
        List<Masternode> wave = fromOneZone(queue, width).orElseGet(() -> queue.stream().limit(width).toList());
        Set<String> names = wave.stream().map(Masternode::name).collect(Collectors.toSet());
        queue.removeIf(one -> names.contains(one.name()));
        return wave;
    }

    private static Optional<List<Masternode>> fromOneZone(List<Masternode> queue, int width) {
        Map<String, List<Masternode>> zones = new LinkedHashMap<>();
        for (Masternode masternode : queue) {
            if (width < 2 || masternode.tier() != queue.getFirst().tier()) {
                break;
            }
            if (masternode.zone().isPresent()) {
                List<Masternode> zone = zones.computeIfAbsent(masternode.zone().get(), _ -> new ArrayList<>());
                zone.add(masternode);
                if (zone.size() == width) {
                    return Optional.of(zone);
                }
            }
        }
        return Optional.empty();
    }
}
