package io.timecoin.operator.controller.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.status.ConditionType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the status after a reconcile that could observe the network but not act on it. */
public final class ObservedStatus {
    /** Conditions that describe a decision, and so stay as they were stored. */
    private static final Set<ConditionType> DECIDED =
            Set.of(ConditionType.ROLLOUT_COMPLETE, ConditionType.SCALED, ConditionType.HIBERNATED);

    private ObservedStatus() {}

    /**
     * Returns the stored status with new observations. Rollout, scaling and hibernation do not advance.
     *
     * @param fresh the status that the rollout core computed from the latest observation
     */
    public static TimeNetworkStatus of(TimeNetworkStatus stored, TimeNetworkStatus fresh) {
        Map<String, Condition> conditions = new LinkedHashMap<>();
        stored.conditions().forEach(known -> conditions.put(known.getType(), known));
        fresh.conditions().stream()
                .filter(measured -> DECIDED.stream().noneMatch(type -> type.matches(measured)))
                .forEach(measured -> conditions.put(measured.getType(), measured));
        return stored.toBuilder()
                .phase(fresh.phase())
                .masternodes(fresh.masternodes())
                .connections(fresh.connections())
                .chain(fresh.chain())
                .members(fresh.members())
                .rollout(withMissedSlots(stored.rollout(), fresh.rollout()))
                .conditions(List.copyOf(conditions.values()))
                .build();
    }

    /** A rollout counts missed slots from one stored chain status to the next, so the two move together. */
    private static @Nullable RolloutStatus withMissedSlots(
            @Nullable RolloutStatus stored, @Nullable RolloutStatus fresh) {
        return stored != null && fresh != null && stored.startedAt().equals(fresh.startedAt())
                ? stored.toBuilder().missedSlots(fresh.missedSlots()).build()
                : stored;
    }
}
