package io.timecoin.node.app.config;

import java.io.Serial;
import java.util.List;

/** Signals an invalid configuration. The message lists every problem with its location and the allowed values. */
public final class ConfigException extends Exception {
    @Serial private static final long serialVersionUID = 1L;

    public ConfigException(List<String> problems) {
        super(String.join(System.lineSeparator(), problems));
    }

    public ConfigException(String problem) {
        this(List.of(problem));
    }
}
