package io.timecoin.api.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * Parses user-written YAML or JSON. It resolves aliases and merge keys, and accepts tabs and no-break spaces between
 * tokens.
 */
public final class YamlText {
    /** Selects how unquoted scalars are interpreted. */
    public enum Values {
        /** As literal strings: {@code off}, {@code 1.10} and {@code 0755} stay as written. */
        WORDS,
        /** By the rules of YAML 1.1, as Kubernetes reads them: {@code off} is false. */
        TYPES
    }

    private static final Pattern TAB_INDENTATION = Pattern.compile(" *\\t");

    /** Control characters other than tab and line feed. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\t\\n]]");

    private YamlText() {}

    /**
     * Parses the non-empty documents of a text, in order.
     *
     * @throws IllegalArgumentException if the text is not valid YAML; the message gives the line, column and cause
     */
    public static List<JsonNode> read(String text, Values values) {
        List<JsonNode> documents = new ArrayList<>();
        read(text, values, documents::add);
        return documents;
    }

    /** Like {@link #read(String, Values)}, but passes each document on, and keeps none in memory. */
    public static void read(String text, Values values, Consumer<JsonNode> documents) {
        refuseControlCharacters(text);
        YamlTree tree = new YamlTree(values);
        try {
            String plain = WhitespaceNormalizer.normalize(new Yaml(options()), text);
            BoundedComposer composer = new BoundedComposer(plain, options());
            while (composer.checkNode()) {
                JsonNode root = tree.ofDocument(composer.getNode());
                if (!root.isNull()) {
                    documents.accept(root);
                }
            }
        } catch (MarkedYAMLException e) {
            throw new IllegalArgumentException(position(e.getProblemMark()) + cause(e, text), e);
        } catch (YAMLException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Disables the parser's limits: the caller limits the text length, and {@link YamlTree} limits alias expansion. */
    private static LoaderOptions options() {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        options.setMergeOnCompose(true);
        return options;
    }

    private static void refuseControlCharacters(String text) {
        Matcher control = CONTROL.matcher(text);
        if (control.find()) {
            String before = text.substring(0, control.start());
            throw new IllegalArgumentException(
                    "line %d, column %d: the control character U+%04X is not allowed"
                            .formatted(
                                    before.chars().filter(c -> c == '\n').count() + 1,
                                    before.length() - before.lastIndexOf('\n'),
                                    (int) control.group().charAt(0)));
        }
    }

    /** Formats a position as the prefix of an error message. */
    static String position(Mark mark) {
        return "line " + (mark.getLine() + 1) + ", column " + (mark.getColumn() + 1) + ": ";
    }

    /** Names the two causes that the parser's own words hide. */
    private static String cause(MarkedYAMLException error, String text) {
        String line = text.lines().skip(error.getProblemMark().getLine()).findFirst().orElse("");
        if (line.strip().startsWith("```")) {
            return "a Markdown code fence: delete this line";
        }
        return TAB_INDENTATION.matcher(line).lookingAt() ? "a tab in the indentation: use spaces" : error.getProblem();
    }
}
