package io.timecoin.crds.v1alpha1;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.UncheckedIOException;

/** Converts a TimeNetwork to and from JSON or YAML without a Kubernetes client. Use the checker for user input. */
public final class TimeNetworkCodec {

    private static final ObjectMapper JSON =
            JsonMapper.builder()
                    .addModule(new JavaTimeModule())
                    .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .build();
    private static final ObjectMapper YAML =
            YAMLMapper.builder()
                    .addModule(new JavaTimeModule())
                    .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                    .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                    .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                    .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                    .build();

    private TimeNetworkCodec() {}

    /** Serializes a network as indented JSON. */
    public static String toJson(TimeNetwork network) {
        return write(JSON, network);
    }

    /** Serializes a network as YAML with minimal quoting. */
    public static String toYaml(TimeNetwork network) {
        return write(YAML, network);
    }

    /** Converts a network to a JSON tree. */
    public static JsonNode toTree(TimeNetwork network) {
        return JSON.valueToTree(network);
    }

    /** Returns a constant of the spec as a manifest spells it, such as {@code IfNotPresent}. */
    public static String text(Enum<?> constant) {
        return JSON.convertValue(constant, String.class);
    }

    /**
     * Converts a JSON tree to a network, ignoring unknown fields.
     *
     * @throws IllegalArgumentException if the tree is not a TimeNetwork
     */
    public static TimeNetwork fromTree(JsonNode tree) {
        return JSON.convertValue(tree, TimeNetwork.class);
    }

    /**
     * Parses JSON or YAML written by this codec, ignoring unknown fields.
     *
     * @throws UncheckedIOException if the text is not a TimeNetwork
     */
    public static TimeNetwork parse(String text) {
        try {
            return YAML.readValue(text, TimeNetwork.class);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String write(ObjectMapper mapper, TimeNetwork network) {
        try {
            return mapper.writeValueAsString(network);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
