package io.timecoin.api.text;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.util.HashSet;
import java.util.Set;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Converts parsed YAML nodes into JSON trees. In the input, an alias is the same object as its anchor's node. */
final class YamlTree {
    /**
     * Maximum number of values that aliases may add. Nested aliases grow exponentially, so a few lines could exhaust
     * memory ("billion laughs"). The largest network needs fewer.
     */
    private static final int MAX_REPEATED = 100_000;

    /** An alias of a long text costs nothing until the tree is printed. Kubernetes stores no object of this size. */
    private static final int MAX_REPEATED_CHARACTERS = 4 << 20;

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final YAMLMapper TYPES = new YAMLMapper();

    private final YamlText.Values values;
    private Set<Node> known = new HashSet<>();
    private final Set<Node> open = new HashSet<>();
    private int repeated;
    private long repeatedCharacters;

    YamlTree(YamlText.Values values) {
        this.values = values;
    }

    /** Converts the next document. The limits on aliases apply to all documents together. */
    JsonNode ofDocument(Node root) {
        JsonNode tree = of(root);
        // Clearing would take as long as the largest document for each later one.
        known = new HashSet<>();
        return tree;
    }

    private JsonNode of(Node node) {
        if (!known.add(node)) {
            countRepetition(node);
        }
        if (!open.add(node)) {
            throw refused(node, "this value holds an alias of itself");
        }
        JsonNode tree =
                switch (node) {
                    case MappingNode fields -> object(fields);
                    case SequenceNode items -> array(items);
                    case ScalarNode scalar -> scalar(scalar);
                    default -> throw refused(node, "not a scalar, a list or a mapping");
                };
        open.remove(node);
        return tree;
    }

    private void countRepetition(Node node) {
        if (++repeated > MAX_REPEATED) {
            throw refused(node, "aliases repeat more than " + MAX_REPEATED + " values: write them out");
        }
        countRepeatedText(node);
    }

    private void countRepeatedText(Node node) {
        repeatedCharacters += node instanceof ScalarNode scalar ? scalar.getValue().length() : 0;
        if (repeatedCharacters > MAX_REPEATED_CHARACTERS) {
            throw refused(node, "aliases repeat more than " + MAX_REPEATED_CHARACTERS + " characters: write them out");
        }
    }

    private ArrayNode array(SequenceNode items) {
        ArrayNode array = NODES.arrayNode();
        items.getValue().forEach(item -> array.add(of(item)));
        return array;
    }

    private ObjectNode object(MappingNode fields) {
        ObjectNode object = NODES.objectNode();
        for (NodeTuple field : fields.getValue()) {
            if (!(field.getKeyNode() instanceof ScalarNode key)) {
                throw refused(field.getKeyNode(), "a key must be a scalar");
            }
            if (object.has(key.getValue())) {
                throw refused(key, "the key " + key.getValue() + " appears twice");
            }
            if (!known.add(key)) {
                countRepeatedText(key);
            }
            object.set(key.getValue(), of(field.getValueNode()));
        }
        return object;
    }

    private JsonNode scalar(ScalarNode scalar) {
        if (scalar.getTag().equals(Tag.NULL)) {
            return NODES.nullNode();
        }
        return values == YamlText.Values.WORDS || scalar.getTag().equals(Tag.STR)
                ? NODES.textNode(scalar.getValue())
                : typed(scalar);
    }

    private static JsonNode typed(ScalarNode scalar) {
        try {
            return TYPES.readTree(scalar.getValue());
        } catch (JsonProcessingException e) {
            throw refused(scalar, String.valueOf(e.getOriginalMessage()));
        }
    }

    private static IllegalArgumentException refused(Node node, String reason) {
        return new IllegalArgumentException(YamlText.position(node.getStartMark()) + reason);
    }
}
