package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.Defaults;
import io.timecoin.crds.v1alpha1.TimeSpan;
import org.jspecify.annotations.Nullable;

/** Configures the health checks that must pass after each wave, and for the whole network at the end. */
@ApiBlock
@ValidationRule(
        value =
                "duration(self.interval.replace(' ', '')) >= duration('100ms') && duration(self.interval.replace(' ', '')) <= duration('10m')",
        fieldPath = ".interval",
        message = "interval must be from 100ms to 10m")
public record GatesSpec(
        @JsonPropertyDescription("The handshake and stability gates.") @Default("{}") HandshakeGateSpec handshakes,
        @JsonPropertyDescription("The blocks gate.") @Default("{}") BlockGateSpec blocks,
        @JsonPropertyDescription("Number of blocks by which an upgraded masternode may lag behind the network.")
                @Default("1")
                @Min(0)
                @Max(1000)
                Integer maxHeightLag,
        @JsonPropertyDescription("Time between gate samples.")
                @Default("2s")
                @Size(max = TimeSpan.MAX_LENGTH)
                @Pattern(TimeSpan.PATTERN)
                TimeSpan interval,
        @JsonPropertyDescription("Number of consecutive samples that must pass.") @Default("3") @Min(1) @Max(100)
                Integer samples,
        @JsonPropertyDescription(
                        "Your own check: a Job that runs after the first wave and its soak, and at the end. Exit code 0 passes, 1 fails the rollout, and anything else holds it. Rollbacks, returns to an earlier image, cures and local networks skip it.")
                @Nullable JobGateSpec job) {

    /** The value used when the field is omitted. */
    public static final GatesSpec DEFAULT = Defaults.of(GatesSpec.class);

    public GatesSpec {
        handshakes = requireNonNullElse(handshakes, HandshakeGateSpec.DEFAULT);
        blocks = requireNonNullElse(blocks, BlockGateSpec.DEFAULT);
        maxHeightLag = requireNonNullElse(maxHeightLag, 1);
        interval = requireNonNullElse(interval, TimeSpan.ofSeconds(2));
        samples = requireNonNullElse(samples, 3);
    }
}
