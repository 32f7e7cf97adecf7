package io.timecoin.crds.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.text.YamlText;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.UnreadableField;
import java.util.List;

/**
 * Validates a TimeNetwork manifest against the bundled CRD, in the same order as an API server: it applies defaults,
 * checks the schema and unknown fields, then evaluates the CEL rules. Thread-safe. The constructor compiles the rules,
 * so reuse the instance.
 */
public final class TimeNetworkChecker {

    private final ObjectNode definition = CrdSchema.schema();
    private final SchemaCheck schemaCheck = new SchemaCheck(definition);
    private final CelCheck celCheck = new CelCheck(definition);

    /** Checks the YAML or JSON text of a new network. */
    public CheckResult check(String text) {
        return check(text, MissingNode.getInstance());
    }

    /** Checks the document of a new network. */
    public CheckResult check(JsonNode document) {
        return check(document, MissingNode.getInstance());
    }

    /** Checks YAML or JSON text as an update of a network, including the rules for immutable fields. */
    public CheckResult checkUpdate(TimeNetwork old, String text) {
        return check(text, TimeNetworkCodec.toTree(old));
    }

    /** Checks a document as an update of a network, including the rules for immutable fields. */
    public CheckResult checkUpdate(TimeNetwork old, JsonNode document) {
        return check(document, TimeNetworkCodec.toTree(old));
    }

    private CheckResult check(String text, JsonNode old) {
        List<JsonNode> documents;
        try {
            documents = YamlText.read(text.replaceAll("\r\n?", "\n"), YamlText.Values.TYPES);
        } catch (IllegalArgumentException e) {
            return unreadable(String.valueOf(e.getMessage()));
        }
        return switch (documents.size()) {
            case 0 -> unreadable("the file is empty: it must hold a TimeNetwork");
            case 1 -> check(documents.getFirst(), old);
            default ->
                    unreadable(
                            "the file holds %s documents: it must hold one TimeNetwork and nothing else"
                                    .formatted(documents.size()));
        };
    }

    private CheckResult check(JsonNode document, JsonNode old) {
        JsonNode complete = Defaulting.apply(document, definition);
        List<Problem> problems = schemaCheck.check(complete);
        if (problems.isEmpty()) {
            problems = EmptyItems.in(complete);
        }
        if (problems.isEmpty()) {
            problems = celCheck.check(complete, Defaulting.apply(old, definition));
        }
        return problems.isEmpty() ? convert(complete) : new CheckResult.Refused(problems);
    }

    private static CheckResult unreadable(String reason) {
        return new CheckResult.Refused(List.of(new Problem(FieldPath.ROOT, reason)));
    }

    /** Stricter than an API server, which stores values that no operator can read. */
    private static CheckResult convert(JsonNode document) {
        try {
            return new CheckResult.Accepted(TimeNetworkCodec.fromTree(document));
        } catch (IllegalArgumentException e) {
            UnreadableField field = UnreadableField.of(e);
            return new CheckResult.Refused(List.of(new Problem(field.path(), field.message())));
        }
    }
}
