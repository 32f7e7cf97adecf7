package io.timecoin.operator.platform.kubernetes;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.util.regex.Pattern;

/**
 * Reads only the quantities that Kubernetes accepts. The client takes any text, and fails when the amount is first
 * used.
 */
final class QuantityReader extends JsonDeserializer<Quantity> {
    /** The grammar of resource.Quantity: a decimal number, with a binary or decimal suffix or an exponent. */
    private static final Pattern QUANTITY =
            Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?\\d+)?");

    /** Replaces the reader that {@link Quantity} names. */
    @JsonDeserialize(using = QuantityReader.class)
    private interface MixIn {}

    /** Returns a serialization that reads quantities with this class. */
    static KubernetesSerialization serialization() {
        return new KubernetesSerialization(new ObjectMapper().addMixIn(Quantity.class, MixIn.class), true);
    }

    @Override
    public Quantity deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        String text = context.readTree(parser).asText().strip();
        if (!QUANTITY.matcher(text).matches()) {
            throw new IllegalArgumentException("must be a quantity such as 1Gi, 1G or 500m, not '%s'".formatted(text));
        }
        return new Quantity(text);
    }
}
