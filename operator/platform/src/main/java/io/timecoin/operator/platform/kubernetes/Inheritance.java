package io.timecoin.operator.platform.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.InheritedMetadata;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts {@code spec.inheritedMetadata} on objects. An object lists the keys that it inherited in annotations, so that
 * they can be removed later without touching anybody else's.
 */
public record Inheritance(InheritedMetadata inherited) {
    private static final String LABEL_KEYS = "time-coin.io/inherited-labels";
    private static final String ANNOTATION_KEYS = "time-coin.io/inherited-annotations";

    /** Returns what the objects of this network inherit. */
    public static Inheritance of(TimeNetwork network) {
        return new Inheritance(
                Objects.requireNonNullElse(network.getSpec().inheritedMetadata(), InheritedMetadata.NONE));
    }

    /** Returns the same, without the annotations whose keys match. */
    public Inheritance withoutAnnotations(Predicate<String> keys) {
        Map<String, String> annotations = new TreeMap<>(inherited.annotations());
        annotations.keySet().removeIf(keys);
        return new Inheritance(new InheritedMetadata(inherited.labels(), annotations));
    }

    /** Returns the metadata of a new object with the inherited entries. Its own take precedence. */
    public ObjectMeta addTo(ObjectMeta own) {
        Map<String, String> labels = without(inherited.labels(), own.getLabels().keySet());
        Map<String, String> annotations = without(inherited.annotations(), own.getAnnotations().keySet());
        return own.edit()
                .addToLabels(labels)
                .addToAnnotations(annotations)
                .addToAnnotations(lists(labels, annotations))
                .build();
    }

    /**
     * Returns the JSON merge patch of a live object's metadata that brings it up to date; empty if it is.
     *
     * @param ownLabels keys that the object has from elsewhere in the spec, and that are left as they are
     */
    public Optional<ObjectNode> patchFor(ObjectMeta live, Set<String> ownLabels, Set<String> ownAnnotations) {
        Map<String, String> labels = without(inherited.labels(), ownLabels);
        Map<String, String> annotations = without(inherited.annotations(), ownAnnotations);
        annotations.putAll(lists(labels, annotations));

        Set<String> formerLabels = listed(live, LABEL_KEYS, ownLabels);
        Set<String> formerAnnotations = listed(live, ANNOTATION_KEYS, ownAnnotations);
        formerAnnotations.addAll(List.of(LABEL_KEYS, ANNOTATION_KEYS));

        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.set("labels", changes(live.getLabels(), formerLabels, labels));
        patch.set("annotations", changes(live.getAnnotations(), formerAnnotations, annotations));
        return patch.valueStream().allMatch(JsonNode::isEmpty) ? Optional.empty() : Optional.of(patch);
    }

    private static ObjectNode changes(Map<String, String> live, Set<String> former, Map<String, String> wanted) {
        ObjectNode changes = JsonNodeFactory.instance.objectNode();
        former.stream().filter(key -> live.containsKey(key) && !wanted.containsKey(key)).forEach(changes::putNull);
        wanted.forEach((key, value) -> {
            if (!value.equals(live.get(key))) {
                changes.put(key, value);
            }
        });
        return changes;
    }

    /** Returns the annotations that list these keys. */
    private static Map<String, String> lists(Map<String, String> labels, Map<String, String> annotations) {
        Map<String, String> lists = new TreeMap<>();
        lists.put(LABEL_KEYS, String.join(",", labels.keySet()));
        lists.put(ANNOTATION_KEYS, String.join(",", annotations.keySet()));
        lists.values().removeIf(String::isEmpty);
        return lists;
    }

    private static Set<String> listed(ObjectMeta live, String list, Set<String> except) {
        return Stream.of(live.getAnnotations().getOrDefault(list, "").split(",", -1))
                .filter(key -> !except.contains(key))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Map<String, String> without(Map<String, String> entries, Set<String> keys) {
        Map<String, String> rest = new TreeMap<>(entries);
        rest.keySet().removeAll(keys);
        return rest;
    }
}
