package io.timecoin.node.app.config;

import io.timecoin.api.text.SecretMask;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Collects configuration problems so that they are reported together. */
public final class ConfigProblems {
    private final List<String> found = new ArrayList<>();

    public void add(String place, String problem) {
        found.add(place + ": " + problem);
    }

    /** Parses the text, or records why it is invalid and returns empty. */
    public <T> Optional<T> parse(String place, String text, Function<String, T> parser) {
        try {
            return Optional.of(parser.apply(text));
        } catch (IllegalArgumentException e) {
            add(place, SecretMask.forInput(List.of(text)).apply(String.valueOf(e.getMessage())));
            return Optional.empty();
        }
    }

    public void throwIfAny() throws ConfigException {
        if (!found.isEmpty()) {
            throw new ConfigException(found);
        }
    }
}
