package io.timecoin.api.text;

import java.io.StringReader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;

/** Replaces the tabs and no-break spaces that editors and web pages put between YAML tokens with plain spaces. */
final class WhitespaceNormalizer {
    private static final Pattern SPECIAL = Pattern.compile("[\\t\\p{Zs}&&[^ ]]");
    private static final Pattern INDENTATION = Pattern.compile("(?m)^[\\t\\p{Zs}]+");

    /** An indenting tab has no known width, so it is kept and rejected later. Before a comment it is harmless. */
    private static final Pattern SEPARATION = Pattern.compile("(?m)(^[\\t ]+(?=[^\\t #\\n]))|[\\t\\p{Zs}]");

    /** Detects a flow-style document, such as JSON, where indentation is insignificant. */
    private static final Pattern BRACKETS = Pattern.compile("\\A\\s*[\\[{]");

    private WhitespaceNormalizer() {}

    /**
     * Replaces each special space with a plain one, except inside scalar values.
     *
     * @throws YAMLException if the text is not valid YAML
     */
    static String normalize(Yaml yaml, String text) {
        if (!SPECIAL.matcher(text).find()) {
            return text;
        }
        String indented = INDENTATION.matcher(text).replaceAll(blanks -> blanks.group().replaceAll("\\p{Zs}", " "));
        boolean inBrackets = BRACKETS.matcher(indented).lookingAt();
        String separated =
                SEPARATION
                        .matcher(indented)
                        .replaceAll(blanks ->
                                blanks.group(1) == null || inBrackets
                                        ? " ".repeat(blanks.group().length())
                                        : Matcher.quoteReplacement(blanks.group()));
        return withValuesOf(indented, separated, yaml);
    }

    private static String withValuesOf(String written, String separated, Yaml yaml) {
        StringBuilder text = new StringBuilder(separated);
        int points = 0;
        int end = 0;
        for (Event event : yaml.parse(new StringReader(separated))) {
            if (event instanceof ScalarEvent) {
                int from = event.getStartMark().getIndex();
                int to = event.getEndMark().getIndex();
                int start = separated.offsetByCodePoints(end, from - points);
                end = separated.offsetByCodePoints(start, to - from);
                points = to;
                text.replace(start, end, written.substring(start, end));
            }
        }
        return text.toString();
    }
}
