package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.Defaults;
import org.jspecify.annotations.Nullable;

/** Configures the rollout gate that checks for new blocks. */
@ApiBlock
public record BlockGateSpec(
        @JsonPropertyDescription(
                        "When to require new blocks. Auto: on a chain with extra blocks, each wave signs one, and minAdvance applies at the end. Otherwise after every wave if the block interval is at most one minute, or else until a voter with the change has signed a block, and after the last wave.")
                @Default("Auto")
                BlockGateTiming when,
        @JsonPropertyDescription("Number of blocks by which the chain must advance after the wave is ready.")
                @Default("2")
                @Min(1)
                @Max(1000)
                Integer minAdvance,
        @JsonPropertyDescription("Whether each upgraded masternode must be seen to sign a block.") @Default("true")
                Boolean signedByUpgraded,
        @JsonPropertyDescription(
                        "Whether the operator requests an extra block whenever a rollout, a registration or a voter lacks only a block. False waits for scheduled blocks. Extra blocks need rule set 5 and a block interval above 10 seconds. Default: true.")
                @Nullable Boolean early) {

    /** The value used when the field is omitted. */
    public static final BlockGateSpec DEFAULT = Defaults.of(BlockGateSpec.class);

    public BlockGateSpec {
        when = requireNonNullElse(when, BlockGateTiming.AUTO);
        minAdvance = requireNonNullElse(minAdvance, 2);
        signedByUpgraded = requireNonNullElse(signedByUpgraded, true);
    }
}
