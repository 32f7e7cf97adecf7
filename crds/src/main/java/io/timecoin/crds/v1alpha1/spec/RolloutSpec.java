package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.Defaults;
import io.timecoin.crds.v1alpha1.MaxUnavailable;
import io.timecoin.crds.v1alpha1.TimeSpan;
import org.jspecify.annotations.Nullable;

/** Configures how spec changes are rolled out to the masternodes. */
@ApiBlock
@ValidationRule(
        value =
                "type(self.maxUnavailable) == int ? self.maxUnavailable >= 1 && self.maxUnavailable <= 1000 : self.maxUnavailable == 'Quorum' || self.maxUnavailable.matches('^(100|[1-9][0-9]?)%$')",
        fieldPath = ".maxUnavailable",
        message = "maxUnavailable must be Quorum, a number from 1 to 1000, or a percentage from 1% to 100%")
@ValidationRule(
        value =
                "duration(self.progressDeadline.replace(' ', '')) >= duration('1s') && duration(self.progressDeadline.replace(' ', '')) > duration(self.gates.handshakes.stableFor.replace(' ', ''))",
        fieldPath = ".progressDeadline",
        message = "progressDeadline must be 1s or more and longer than gates.handshakes.stableFor: no wave could pass")
@ValidationRule(
        value =
                "((!has(self.promotion) || self.promotion == 'Automatic') && (!has(self.soak) || duration(self.soak.replace(' ', '')) == duration('0s'))) || (self.canary >= 1 && self.strategy != 'AllAtOnce')",
        fieldPath = ".canary",
        message =
                "soak and promotion: Manual hold a rollout at its canaries: set canary to 1 or more, and a strategy other than AllAtOnce")
public record RolloutSpec(
        @JsonPropertyDescription(
                        "Wave size. Parallel: as many masternodes as the quorum allows. OneByOne: one. AllAtOnce: all, which halts the chain meanwhile.")
                @Default("Parallel")
                RolloutStrategy strategy,
        @JsonPropertyDescription(
                        "Maximum wave size: Quorum, a number, or a percentage (rounded down, at least one). Capped at the fault tolerance while the network is live.")
                @Default("Quorum")
                @SchemaFrom(type = IntOrString.class)
                MaxUnavailable maxUnavailable,
        @JsonPropertyDescription(
                        "Masternodes held in reserve for an unrelated failure. Default: 1 if the fault tolerance is at least 6, otherwise 0.")
                @Min(0)
                @Max(1000)
                @Nullable Integer reserve,
        @JsonPropertyDescription("Number of masternodes to upgrade and check before the first wave.")
                @Default("0")
                @Min(0)
                @Max(1000)
                int canary,
        @JsonPropertyDescription("Health checks that must pass after each wave.") @Default("{}") GatesSpec gates,
        @JsonPropertyDescription("Time allowed for a wave to pass its gates.")
                @Default("10m")
                @Size(max = TimeSpan.MAX_LENGTH)
                @Pattern(TimeSpan.PATTERN)
                TimeSpan progressDeadline,
        @JsonPropertyDescription("Action to take when a wave fails.") @Default("Rollback") FailureAction onFailure,
        @JsonPropertyDescription(
                        "Pauses the rollout: no masternode is replaced, deadlines are suspended, and the status shows the plan. To end the pause, run timenet resume or set this to false.")
                @Default("false")
                boolean paused,
        @JsonPropertyDescription(
                        "Any new value rolls out the same spec again, to restart the masternodes or retry a failed revision.")
                @Size(max = 64)
                @Nullable String restartAt,
        @JsonPropertyDescription("Number of past rollouts to keep in the status.") @Default("10") @Min(0) @Max(100)
                Integer historyLimit,
        @JsonPropertyDescription(
                        "Maintenance window in which waves may start. Ignored by rollbacks, on a halted chain, and by changes that stop no live masternode. Default: any time.")
                @Nullable WindowSpec window,
        @JsonPropertyDescription(
                        "How long the rollout holds after its canaries have passed, while the gates keep running.")
                @Default("0s")
                @Size(max = TimeSpan.MAX_LENGTH)
                @Pattern(TimeSpan.PATTERN)
                TimeSpan soak,
        @JsonPropertyDescription(
                        "Automatic: continue after the soak. Manual: hold at the canaries until timenet promote, or the annotation time-coin.io/promote, names the revision.")
                @Default("Automatic")
                Promotion promotion,
        @JsonPropertyDescription(
                        "How long the rollout holds after its first wave, or after its canaries. A longer soak wins. Rollbacks, returns to an earlier image and cures of a halt do not hold. Default: 5m on a Mainnet with extra blocks, otherwise 0s.")
                @Size(max = TimeSpan.MAX_LENGTH)
                @Pattern(TimeSpan.PATTERN)
                @Nullable TimeSpan firstWaveSoak,
        @JsonPropertyDescription(
                        "How long a completed change is watched, and at least until a block has come on schedule. A fault that begins in that time fails it, as onFailure says, and the upgrade is finalized only afterwards. 0s turns that off. Default: 10m.")
                @Size(max = TimeSpan.MAX_LENGTH)
                @Pattern(TimeSpan.PATTERN)
                @Nullable TimeSpan probation) {

    /** The value used when the field is omitted. */
    public static final RolloutSpec DEFAULT = Defaults.of(RolloutSpec.class);

    public RolloutSpec {
        strategy = requireNonNullElse(strategy, RolloutStrategy.PARALLEL);
        maxUnavailable = requireNonNullElse(maxUnavailable, new MaxUnavailable.Quorum());
        gates = requireNonNullElse(gates, GatesSpec.DEFAULT);
        progressDeadline = requireNonNullElse(progressDeadline, TimeSpan.ofSeconds(600));
        onFailure = requireNonNullElse(onFailure, FailureAction.ROLLBACK);
        historyLimit = requireNonNullElse(historyLimit, 10);
        soak = requireNonNullElse(soak, TimeSpan.ofSeconds(0));
        promotion = requireNonNullElse(promotion, Promotion.AUTOMATIC);
    }
}
