package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The least severe kind of message that a node logs. */
public enum LogLevel {
    @JsonProperty("Error")
    ERROR,

    @JsonProperty("Warn")
    WARN,

    @JsonProperty("Info")
    INFO,

    @JsonProperty("Debug")
    DEBUG,

    @JsonProperty("Trace")
    TRACE
}
