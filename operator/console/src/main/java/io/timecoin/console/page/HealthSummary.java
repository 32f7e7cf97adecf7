package io.timecoin.console.page;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.MasternodeCounts;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.status.UnhealthyConditions;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Summarizes a network's health as a level and one sentence.
 *
 * @param advice what to do; empty if no action is needed
 * @param troubles the unhealthy conditions, whose messages say what to do
 */
record HealthSummary(Level level, String sentence, String advice, List<Condition> troubles) {
    /** The conditions that determine whether the network is available to its users. */
    private static final Set<String> SERVICE = Set.of("Ready", "BlocksAdvancing", "PaymentsFinal");

    enum Level {
        HEALTHY("well"),
        CHANGING("changing"),
        DEGRADED("odd"),
        UNAVAILABLE("ill");

        private final String text;

        Level(String text) {
            this.text = text;
        }
    }

    static HealthSummary of(NetworkSnapshot snapshot) {
        TimeNetworkStatus status = snapshot.status();
        List<Condition> troubles = UnhealthyConditions.of(status);
        Level level = level(status, troubles);
        Diagnosis diagnosis =
                switch (level) {
                    case HEALTHY ->
                            new Diagnosis(
                                    snapshot.name()
                                            + " is healthy: it produces blocks and finalizes payments. "
                                            + describeTolerance(status),
                                    "");
                    case CHANGING -> new Diagnosis(snapshot.name() + describeChange(status), "");
                    case DEGRADED, UNAVAILABLE -> Diagnosis.of(status, troubles);
                };
        return new HealthSummary(level, diagnosis.sentence(), diagnosis.advice(), troubles);
    }

    private static Level level(TimeNetworkStatus status, List<Condition> troubles) {
        Phase phase = Optional.ofNullable(status.phase()).orElse(Phase.PENDING);
        boolean serves = troubles.stream().noneMatch(one -> SERVICE.contains(one.getType()));
        return switch (phase) {
            case PENDING, BOOTSTRAPPING, DELETING, HIBERNATING, HIBERNATED, WAKING ->
                    Level.CHANGING;
            case ROLLING_OUT, ROLLING_BACK -> serves ? Level.CHANGING : Level.UNAVAILABLE;
            case PAUSED, RUNNING, DEGRADED -> {
                if (!serves) {
                    yield Level.UNAVAILABLE;
                }
                yield troubles.isEmpty() ? Level.HEALTHY : Level.DEGRADED;
            }
        };
    }

    private static String describeChange(TimeNetworkStatus status) {
        return switch (Optional.ofNullable(status.phase()).orElse(Phase.PENDING)) {
            case ROLLING_OUT -> " is being upgraded, and remains available.";
            case ROLLING_BACK -> " is being rolled back, and remains available.";
            case DELETING -> " is being removed.";
            case HIBERNATING -> " is going into hibernation: its masternodes stop.";
            case HIBERNATED -> " is hibernated: no masternode runs.";
            case WAKING -> " is resuming from hibernation: its chain is catching up.";
            case PENDING, BOOTSTRAPPING, RUNNING, DEGRADED, PAUSED -> " is starting.";
        };
    }

    static String describeTolerance(TimeNetworkStatus status) {
        int spare = faultTolerance(status);
        return switch (spare) {
            case 0 -> "The chain halts if one more masternode fails.";
            case 1 -> "The chain can tolerate losing one masternode.";
            default -> "The chain can tolerate losing " + spare + " masternodes.";
        };
    }

    /** How many live masternodes the quorum can do without. */
    static int faultTolerance(TimeNetworkStatus status) {
        return Math.max(0, beyondQuorum(status));
    }

    /** Live masternodes of all owners, less the quorum; negative while the quorum is lost. */
    static int beyondQuorum(TimeNetworkStatus status) {
        Optional<ChainStatus> chain = Optional.ofNullable(status.chain());
        int own = Optional.ofNullable(status.masternodes()).map(MasternodeCounts::live).orElse(0);
        // The chain's count is kept from earlier while none of the network's own nodes answers.
        int live = own == 0 ? 0 : chain.map(ChainStatus::live).orElse(0);
        return live - chain.map(ChainStatus::quorum).orElse(0);
    }

    ObjectNode json() {
        ObjectNode json =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("level", level.text)
                        .put("sentence", sentence)
                        .put("advice", advice);
        var list = json.putArray("troubles");
        for (Condition trouble : troubles) {
            list.addObject()
                    .put("type", trouble.getType())
                    .put("title", Diagnosis.title(trouble))
                    .put("status", trouble.getStatus())
                    .put("reason", trouble.getReason())
                    .put("message", trouble.getMessage())
                    .put("since", trouble.getLastTransitionTime());
        }
        return json;
    }
}
