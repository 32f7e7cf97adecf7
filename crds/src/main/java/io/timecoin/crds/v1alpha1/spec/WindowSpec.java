package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.TimeSpan;
import java.util.List;

/** The maintenance window in which masternodes may be replaced. */
@ApiBlock
@ValidationRule(
        value =
                "duration(self.duration.replace(' ', '')) >= duration('1m') && duration(self.duration.replace(' ', '')) <= duration('24h')",
        fieldPath = ".duration",
        message = "duration must be from 1m to 24h")
@ValidationRule(
        value = "timestamp('2026-01-01T00:00:00Z').getHours(self.timeZone) >= 0",
        fieldPath = ".timeZone",
        message = "timeZone must be UTC or a name such as Europe/Berlin")
public record WindowSpec(
        @JsonPropertyDescription("Days on which the window opens. Default: every day.") @Size(max = 7)
                List<Weekday> days,
        @JsonPropertyDescription("Time of day at which the window opens, such as 22:00.")
                @Required
                @Pattern("^([01][0-9]|2[0-3]):[0-5][0-9]$")
                @Size(max = 5)
                String start,
        @JsonPropertyDescription("Length of the window, from 1m to 24h. It may extend into the next day.")
                @Required
                @Size(max = TimeSpan.MAX_LENGTH)
                @Pattern(TimeSpan.PATTERN)
                TimeSpan duration,
        @JsonPropertyDescription("Time zone of start and days, such as Europe/Berlin.")
                @Default("UTC")
                @Pattern("^(UTC|[A-Za-z]+(/[A-Za-z0-9_+-]+)+)$")
                @Size(max = 64)
                String timeZone) {

    public WindowSpec {
        days = days == null ? List.of() : List.copyOf(days);
        requireNonNull(start, "spec.rollout.window.start");
        requireNonNull(duration, "spec.rollout.window.duration");
        timeZone = requireNonNullElse(timeZone, "UTC");
    }
}
