package io.timecoin.operator.platform.kubernetes;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * Parses any JSON that an API server stores. Where a schema is open, the server admits 10,000 levels of nesting and
 * field names of any length. Jackson refuses both by default, and would overflow the stack when it writes such a tree.
 */
public final class TolerantJson extends JsonFactory {
    @Serial private static final long serialVersionUID = 1L;

    /** Objects and lists below this level are read as empty. No field that Kubernetes knows is nearly as deep. */
    static final int MAX_DEPTH = 100;

    private TolerantJson() {
        // The API server limits the size of an object.
        setStreamReadConstraints(
                StreamReadConstraints.builder()
                        .maxNestingDepth(Integer.MAX_VALUE)
                        .maxNameLength(Integer.MAX_VALUE)
                        .build());
    }

    /** Returns the serialization for a client that reads TimeNetworks. */
    public static KubernetesSerialization serialization() {
        return new KubernetesSerialization(new ObjectMapper(new TolerantJson()), true);
    }

    /** The client parses every response and watch event from a stream. */
    @Override
    public JsonParser createParser(InputStream in) throws IOException {
        return new DepthLimit(super.createParser(in));
    }

    private static final class DepthLimit extends JsonParserDelegate {
        DepthLimit(JsonParser parser) {
            super(parser);
        }

        @Override
        public @Nullable JsonToken nextToken() throws IOException {
            if (delegate.getParsingContext().getNestingDepth() > MAX_DEPTH) {
                return delegate.skipChildren().currentToken();
            }
            return delegate.nextToken();
        }
    }
}
