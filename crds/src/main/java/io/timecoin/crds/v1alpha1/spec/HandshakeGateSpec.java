package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.Defaults;
import io.timecoin.crds.v1alpha1.Percent;
import io.timecoin.crds.v1alpha1.TimeSpan;

/** Configures the rollout gates that check handshakes and connection stability. */
@ApiBlock
public record HandshakeGateSpec(
        @JsonPropertyDescription("Share of the handshakes started within stableFor that must have completed.")
                @Default("100%")
                @Pattern(Percent.PATTERN)
                @Size(max = 4)
                Percent minSuccess,
        @JsonPropertyDescription("Required time without a lost connection or a missed pong.")
                @Default("10s")
                @Size(max = TimeSpan.MAX_LENGTH)
                @Pattern(TimeSpan.PATTERN)
                TimeSpan stableFor) {

    /** The value used when the field is omitted. */
    public static final HandshakeGateSpec DEFAULT = Defaults.of(HandshakeGateSpec.class);

    public HandshakeGateSpec {
        minSuccess = requireNonNullElse(minSuccess, new Percent(100));
        stableFor = requireNonNullElse(stableFor, TimeSpan.ofSeconds(10));
    }
}
