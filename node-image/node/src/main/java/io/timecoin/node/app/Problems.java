package io.timecoin.node.app;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Collects configuration problems so that they are reported together. */
final class Problems {
    private final List<String> found = new ArrayList<>();

    void add(String place, String problem) {
        found.add(place + ": " + problem);
    }

    /** Parses the text, or records why it is invalid and returns empty. */
    <T> Optional<T> parse(String place, String text, Function<String, T> parser) {
        try {
            return Optional.of(parser.apply(text));
        } catch (IllegalArgumentException e) {
            add(place, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    void throwIfAny() throws BadConfiguration {
        if (!found.isEmpty()) {
            throw new BadConfiguration(found);
        }
    }
}
