package io.timecoin.node.status;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.util.List;

/**
 * Converts a {@link NodeStatus} to and from JSON, with components by name and in order. It reads nodes of any version:
 * unknown fields are skipped, an unknown enum value becomes the enum's default, and an absent number, boolean, string,
 * list or optional is zero, false or empty.
 */
public final class StatusCodec {
    /** The value of the {@code Prefer} header (RFC 7240) that asks for {@link #toMinimalTree}. */
    public static final String PREFER_MINIMAL = "return=minimal";

    private static final JsonSetter.Value EMPTY_IF_ABSENT = JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY);

    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .addModules(new Jdk8Module(), new JavaTimeModule())
                    .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
                    .withConfigOverride(String.class, type -> type.setSetterInfo(EMPTY_IF_ABSENT))
                    .withConfigOverride(List.class, type -> type.setSetterInfo(EMPTY_IF_ABSENT))
                    .build();

    private static final List<String> ONLY_FOR_PEOPLE =
            List.of("name", "address", "direction", "encrypted", "height", "rttMillis");

    private StatusCodec() {}

    /**
     * Parses a response to {@code GET /status}.
     *
     * @throws IllegalArgumentException if the text is not a JSON object or a field has the wrong type
     */
    public static NodeStatus parse(String json) {
        try {
            NodeStatus status = JSON.readValue(json, NodeStatus.class);
            if (status == null) {
                throw new IllegalArgumentException("the answer is null, not a status");
            }
            return status;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the answer is not a status: " + e.getOriginalMessage(), e);
        }
    }

    /**
     * The JSON of a status without what no rollout gate reads: how each peer is connected, and the members' unknown
     * times.
     */
    public static JsonNode toMinimalTree(NodeStatus status) {
        JsonNode tree = toTree(status);
        tree.path("peers").forEach(peer -> ((ObjectNode) peer).remove(ONLY_FOR_PEOPLE));
        tree.at("/consensus/members").forEach(member -> ((ObjectNode) member).removeNulls());
        return tree;
    }

    /** The JSON of a status, or of one of its parts. */
    public static JsonNode toTree(Record statusOrPart) {
        return JSON.valueToTree(statusOrPart);
    }
}
