package io.timecoin.crds.v1alpha1;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;

/** The maximum wave size of a rollout: {@code Quorum}, a number of masternodes, or a percentage of them. */
public sealed interface MaxUnavailable {

    /** As many masternodes as can be down without losing the quorum. */
    record Quorum() implements MaxUnavailable {
        @JsonValue
        @Override
        public String toString() {
            return "Quorum";
        }
    }

    /** A number of masternodes, at least one. */
    record Count(@JsonValue int masternodes) implements MaxUnavailable {
        public Count {
            if (masternodes < 1) {
                throw new IllegalArgumentException("maxUnavailable must be at least 1: " + masternodes);
            }
        }

        @Override
        public String toString() {
            return Integer.toString(masternodes);
        }
    }

    /** A share of the masternodes, rounded down, and at least one of them. */
    record Share(@JsonValue Percent percent) implements MaxUnavailable {
        @Override
        public String toString() {
            return percent.toString();
        }
    }

    /**
     * Parses a JSON integer or string.
     *
     * @throws IllegalArgumentException if the value is invalid
     */
    @JsonCreator
    static MaxUnavailable parse(JsonNode value) {
        return value.isInt() ? new Count(value.intValue()) : parse(value.asText());
    }

    /**
     * Parses {@code Quorum} or a percentage.
     *
     * @throws IllegalArgumentException for any other text
     */
    static MaxUnavailable parse(String text) {
        if (text.equals("Quorum")) {
            return new Quorum();
        }
        if (text.endsWith("%")) {
            return new Share(Percent.parse(text));
        }
        throw new IllegalArgumentException(
                "maxUnavailable \""
                        + text
                        + "\" is none of: Quorum, a number of masternodes, a percentage such as 25%");
    }

    /** Returns the maximum wave size for this many masternodes, before the quorum limit is applied. */
    default int limit(int masternodes) {
        return switch (this) {
            case Quorum() -> masternodes;
            case Count(int count) -> count;
            case Share(Percent percent) -> Math.max(1, percent.of(masternodes));
        };
    }
}
