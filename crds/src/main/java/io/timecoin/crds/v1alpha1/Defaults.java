package io.timecoin.crds.v1alpha1;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Map;

/** Creates the default values of omitted spec objects. */
public final class Defaults {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private Defaults() {}

    /** Returns the instance that an empty JSON object yields, with every field at its default. */
    public static <T> T of(Class<T> block) {
        return MAPPER.convertValue(Map.of(), block);
    }
}
