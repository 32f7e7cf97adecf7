package io.timecoin.crds.check;

import static io.timecoin.crds.check.Documents.problems;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every fragment of a TimeNetwork in the manual is accepted when it is added to a valid one. */
class ManualFragmentsTest {
    private static final TimeNetworkChecker CHECKER = new TimeNetworkChecker();

    /** An indented code block that begins with the spec or its rollout. */
    private static final Pattern BLOCK = Pattern.compile("(?m)(?<=\n\n) {4}(?:spec|rollout):.*\n(?: {5,}.*\n)*");

    /** Inline code that sets one field by its path, or the {@code env} of a pool. */
    private static final Pattern INLINE = Pattern.compile("`((?:spec|rollout|storage)(?:\\.\\w+)+|env): ([^`]+)`");

    private static final Pattern SHORT_HASH = Pattern.compile("\\p{XDigit}+…");

    static List<String> fragments() throws IOException {
        List<String> fragments = new ArrayList<>();
        try (Stream<Path> pages = Files.walk(Path.of("..", "docs"))) {
            for (Path page : pages.filter(file -> file.toString().endsWith(".md")).toList()) {
                String text = Files.readString(page);
                BLOCK.matcher(text).results().forEach(found -> fragments.add(found.group()));
                INLINE.matcher(text).results().forEach(found -> fragments.add(nested(found.group(1), found.group(2))));
            }
        }
        assertThat(fragments).hasSizeGreaterThan(10);
        return fragments;
    }

    private static String nested(String path, String value) {
        String[] names = path.split("\\.", -1);
        return "{" + String.join(": {", names) + ": " + value + "}".repeat(names.length);
    }

    @ParameterizedTest
    @MethodSource("fragments")
    void isAccepted(String fragment) {
        ObjectNode network = Documents.valid();
        String withKey = fragment.replace("age1…", "age1" + "q".repeat(58));
        JsonNode fields = Documents.yaml(SHORT_HASH.matcher(withKey).replaceAll("ab".repeat(32)));
        String parent =
                switch (fields.fieldNames().next()) {
                    case "spec" -> "";
                    case "rollout" -> "/spec";
                    default -> "/spec/masternodes/0";
                };

        // A block shows the whole chain, and inline code one of its fields.
        if (!fields.at("/spec/chain").isMissingNode() && !fragment.startsWith("{")) {
            network.withObject("/spec").remove("chain");
        }
        merge(fields, (ObjectNode) network.at(parent));

        assertThat(problems(CHECKER.check(network))).isEmpty();
    }

    private static void merge(JsonNode fields, ObjectNode into) {
        fields.forEachEntry((name, value) -> {
            if (value.isObject()) {
                merge(value, into.withObjectProperty(name));
            } else {
                into.set(name, value);
            }
        });
    }
}
