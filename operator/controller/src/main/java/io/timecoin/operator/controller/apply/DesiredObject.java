package io.timecoin.operator.controller.apply;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Wraps a desired object, and annotates it with a hash of its content.
 *
 * <p>A live object is up to date if it has the same hash (no field was removed from the desired object) and still
 * contains every desired field (no drift). Fields that other managers own are ignored.
 */
public final class DesiredObject {
    private static final String NAME = "name";

    /** Fields that must match exactly: an extra label in a selector changes which Pods it selects. */
    private static final Set<String> SELECTORS = Set.of("selector", "podSelector");

    private static final KubernetesSerialization KUBERNETES = new KubernetesSerialization();
    private static final JsonMapper CANONICAL =
            JsonMapper.builder().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).build();

    private final HasMetadata object;
    private final JsonNode tree;
    private final String hash;

    DesiredObject(HasMetadata object) {
        this.object = object;
        tree = tree(object);
        // The mark of a volume changes by patches, which need no apply to follow them.
        if (tree.at("/metadata/annotations") instanceof ObjectNode annotations) {
            annotations.remove(Labels.VOLUME);
        }
        hash = hash(tree);
    }

    /** Returns a hash of a part of an object, such as a Pod spec, that does not depend on the order of its maps. */
    public static String hashOf(Object part) {
        return hash(tree(part));
    }

    HasMetadata withHash() {
        HasMetadata copy = KUBERNETES.clone(object);
        SortedMap<String, String> annotations = new TreeMap<>(copy.getMetadata().getAnnotations());
        annotations.put(Labels.APPLIED, hash);
        copy.getMetadata().setAnnotations(annotations);
        return copy;
    }

    boolean matches(HasMetadata live) {
        return Labels.findAnnotation(live, Labels.APPLIED).filter(hash::equals).isPresent()
                && isSatisfied(tree(live), tree);
    }

    /** Returns a hash of this object and of a live one, without the fields that change while nobody edits it. */
    String fingerprintWith(HasMetadata live) {
        ObjectNode content = (ObjectNode) tree(live);
        content.remove("status");
        content.withObjectProperty("metadata").retain("labels", "annotations", "ownerReferences");
        return hash + hash(content);
    }

    private static JsonNode tree(Object object) {
        return KUBERNETES.convertValue(object, JsonNode.class);
    }

    private static String hash(JsonNode tree) {
        try {
            Object sortable = CANONICAL.treeToValue(tree, Object.class);
            return Sha256.hash(Bytes.utf8(CANONICAL.writeValueAsString(sortable))).toHex();
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isSatisfied(String field, JsonNode live, JsonNode desired) {
        return isSatisfied(live, desired) && (!SELECTORS.contains(field) || isSatisfied(desired, live));
    }

    private static boolean isSatisfied(JsonNode live, JsonNode desired) {
        if (isEmpty(desired)) {
            return true;
        }
        if (desired.isObject()) {
            return desired.properties().stream()
                    .allMatch(field -> isSatisfied(field.getKey(), live.path(field.getKey()), field.getValue()));
        }
        if (desired.isArray() && isNamed(desired)) {
            // The API server merges by name, so others may add elements such as a sidecar.
            return desired.valueStream()
                    .allMatch(element ->
                            live.valueStream()
                                    .filter(other -> other.path(NAME).equals(element.path(NAME)))
                                    .anyMatch(other -> isSatisfied(other, element)));
        }
        if (desired.isArray()) {
            return live.size() == desired.size()
                    && IntStream.range(0, desired.size()).allMatch(i -> isSatisfied(live.path(i), desired.get(i)));
        }
        return live.equals(desired) || isSameQuantity(live.asText(), desired.asText());
    }

    private static boolean isNamed(JsonNode list) {
        return list.valueStream().allMatch(element -> element.path(NAME).isTextual());
    }

    /** The API server omits empty values. */
    private static boolean isEmpty(JsonNode desired) {
        return desired.isNull()
                || (desired.isContainerNode() && desired.isEmpty())
                || (desired.isTextual() && desired.textValue().isEmpty());
    }

    /** The API server canonicalizes quantities, for example 1000m to 1. */
    private static boolean isSameQuantity(String live, String desired) {
        try {
            return new Quantity(live).equals(new Quantity(desired));
        } catch (IllegalArgumentException noQuantity) {
            return false;
        }
    }
}
