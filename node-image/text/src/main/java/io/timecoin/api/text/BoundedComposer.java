package io.timecoin.api.text;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.comments.CommentLine;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** Parses one document at a time, and refuses one whose nodes would not fit into memory. */
final class BoundedComposer extends Composer {
    /**
     * A node takes about 350 bytes until its document is converted, but only two in the text. This many take 100 MB, of
     * the 256 MB that the commands have. Kubernetes stores no object that is nearly as large.
     */
    private static final int MAX_NODES = 300_000;

    /** A merge key copies the fields of another mapping, at a few bytes each. */
    private static final int MAX_FIELDS = 10 * MAX_NODES;

    private int nodes;
    private int fields;

    BoundedComposer(String text, LoaderOptions options) {
        super(new ParserImpl(new StreamReader(text), options), new Resolver(), options);
    }

    @Override
    public Node getNode() {
        nodes = 0;
        fields = 0;
        return super.getNode();
    }

    @Override
    protected Node composeScalarNode(@Nullable String anchor, List<CommentLine> comments) {
        return count(super.composeScalarNode(anchor, comments));
    }

    @Override
    protected Node composeSequenceNode(@Nullable String anchor) {
        return count(super.composeSequenceNode(anchor));
    }

    @Override
    protected Node composeMappingNode(@Nullable String anchor) {
        return count(super.composeMappingNode(anchor));
    }

    private Node count(Node node) {
        nodes++;
        fields += node instanceof MappingNode mapping ? mapping.getValue().size() : 0;
        if (nodes > MAX_NODES || fields > MAX_FIELDS) {
            throw new IllegalArgumentException(
                    YamlText.position(node.getStartMark())
                            + "this document has more than %d keys and values: split it, or leave out what is not needed"
                                    .formatted(MAX_NODES));
        }
        return node;
    }
}
