package io.timecoin.node.rpc.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import java.io.IOException;
import java.io.OutputStream;
import java.util.AbstractList;
import java.util.List;
import java.util.function.Function;

/** Reads and writes JSON as trees. Numbers keep their exact digits, and nothing is bound by reflection. */
public final class Json {
    /** Maximum nesting of a request; the deepest valid one, a batch with object parameters, has five levels. */
    private static final int MAX_DEPTH = 32;

    /** Maximum tokens per request, since each becomes an object; far above a batch of calls with long lists. */
    private static final int MAX_TOKENS = 100_000;

    /** Pooled buffer sets of about 30 kB each: more than the threads that read or write at once. */
    private static final int POOLED_BUFFERS = 8;

    private static final JsonMapper MAPPER =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxNestingDepth(MAX_DEPTH)
                                                    .maxTokenCount(MAX_TOKENS)
                                                    .build())
                                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                                    // Each call runs on a new thread, so thread-local buffers would
                                    // never be reused.
                                    .recyclerPool(JsonRecyclerPools.newBoundedPool(POOLED_BUFFERS))
                                    .build())
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .build();

    private Json() {}

    /**
     * Parses one JSON value with nothing after it.
     *
     * @throws JsonProcessingException for anything else; its original message says where and why
     */
    public static JsonNode parse(String text) throws JsonProcessingException {
        return MAPPER.readTree(text);
    }

    /** Serializes a value on one line. */
    public static String print(JsonNode value) {
        try {
            return MAPPER.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("every tree can be written", e);
        }
    }

    static void write(JsonNode value, OutputStream out) throws IOException {
        MAPPER.writeValue(out, value);
    }

    /** Returns an array whose elements are built one at a time during serialization. Tree readers cannot see them. */
    public static <T> JsonNode lazyArray(List<T> items, Function<T, JsonNode> element) {
        return new POJONode(
                new AbstractList<JsonNode>() {
                    @Override
                    public JsonNode get(int index) {
                        return element.apply(items.get(index));
                    }

                    @Override
                    public int size() {
                        return items.size();
                    }
                });
    }

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    public static ArrayNode array() {
        return MAPPER.createArrayNode();
    }
}
