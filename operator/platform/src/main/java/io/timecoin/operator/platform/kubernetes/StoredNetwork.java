package io.timecoin.operator.platform.kubernetes;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.UnreadableField;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.io.Serial;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A TimeNetwork as the API server stores it, with spec and status as plain JSON. Watch, list and get this type: with
 * {@link TimeNetwork}, one value that the Java types cannot hold fails the whole list and stops an informer
 * permanently.
 */
@Group("time-coin.io")
@Version("v1alpha1")
@Kind("TimeNetwork")
@Singular("timenetwork")
@Plural("timenetworks")
public class StoredNetwork extends CustomResource<JsonNode, JsonNode> implements Namespaced {
    @Serial private static final long serialVersionUID = 1L;

    private static final KubernetesSerialization JSON = QuantityReader.serialization();

    /**
     * The deepest field that is dropped on its own, as in {@code spec.masternodes[0].volumes}. Below it the schema is
     * open, so this bounds the number of conversions.
     */
    private static final int MAX_STEPS = 4;

    /** A patch for the status subresource. */
    public static StoredNetwork withStatus(ObjectMeta metadata, TimeNetworkStatus status) {
        StoredNetwork patch = new StoredNetwork();
        patch.setMetadata(metadata);
        patch.setStatus(JSON.convertValue(status, JsonNode.class));
        return patch;
    }

    /**
     * Converts all that can be converted. A status field that cannot counts as absent: the operator writes it again.
     */
    public NetworkReading read() {
        Converted spec = convert("spec", getSpec());
        TimeNetwork network = spec.network();
        network.setMetadata(getMetadata());
        network.setStatus(readStatus().orElse(null));
        return new NetworkReading(network, spec.firstDropped());
    }

    /** The status, without the fields that cannot be converted. */
    public Optional<TimeNetworkStatus> readStatus() {
        return Optional.ofNullable(convert("status", getStatus()).network().getStatus());
    }

    private record Converted(TimeNetwork network, Optional<UnreadableField> firstDropped) {}

    /** Terminates because each failure removes a field, and an empty document converts. */
    private static Converted convert(String part, @Nullable JsonNode content) {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        if (content != null) {
            document.set(part, content.deepCopy());
        }
        Optional<UnreadableField> first = Optional.empty();
        while (true) {
            try {
                return new Converted(JSON.convertValue(document, TimeNetwork.class), first);
            } catch (IllegalArgumentException e) {
                UnreadableField field = UnreadableField.of(e);
                first = first.or(() -> Optional.of(field));
                drop(document, part, field.steps());
            }
        }
    }

    /**
     * Removes the innermost field on the path that exists; never an element of a list, which would renumber the others.
     */
    private static void drop(ObjectNode document, String part, List<JsonMappingException.Reference> steps) {
        ObjectNode parent = document;
        String name = part;
        JsonNode node = document;
        for (JsonMappingException.Reference step : steps.stream().limit(MAX_STEPS).toList()) {
            String field = step.getFieldName();
            if (field != null && node instanceof ObjectNode object && object.has(field)) {
                parent = object;
                name = field;
            }
            node = field == null ? node.path(step.getIndex()) : node.path(field);
        }
        parent.remove(name);
    }
}
