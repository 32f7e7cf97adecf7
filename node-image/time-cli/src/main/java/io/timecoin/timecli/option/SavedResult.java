package io.timecoin.timecli.option;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.InputFile;
import io.timecoin.cli.InputParser;
import io.timecoin.node.chain.Genesis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads saved command output, which may be the whole result or only the needed field. */
public final class SavedResult {
    private static final JsonMapper JSON = new JsonMapper();

    private SavedResult() {}

    /** Reads a node's genesis file, or the result of {@code get-genesis -o json}. */
    public static Genesis genesis(Path file) throws IOException {
        String text = part(file, "settings");
        try {
            return Genesis.parse(text);
        } catch (IllegalArgumentException e) {
            throw CommandException.badInput(
                    file
                            + " is not a genesis: "
                            + e.getMessage()
                            + "; time-cli get-genesis -o json prints a network's genesis");
        }
    }

    /** Reads a certificate in hex: alone, or within the result of {@code get-finality-proof}. */
    public static String certificate(Path file) throws IOException {
        return InputParser.token(part(file, "certificate"));
    }

    private static String part(Path file, String name) throws IOException {
        String text = InputFile.text(file);
        return json(text, name).or(() -> line(text, name)).orElse(text);
    }

    private static Optional<String> json(String text, String name) {
        try {
            JsonNode part = JSON.readTree(text).path(name);
            return Optional.of(part.isTextual() ? part.textValue() : part.toString()).filter(found -> !found.isEmpty());
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    /** Extracts a field from text output, as printed without {@code -o json}. */
    private static Optional<String> line(String text, String name) {
        return text.lines()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length()))
                .findFirst();
    }
}
