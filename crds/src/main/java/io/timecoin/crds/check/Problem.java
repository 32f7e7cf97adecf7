package io.timecoin.crds.check;

import io.timecoin.api.text.SecretMask;
import java.util.List;

/**
 * One validation error in a manifest.
 *
 * @param path the field, such as {@code spec.masternodes[1].name}; empty for the whole document
 * @param message what is wrong and what is allowed
 */
public record Problem(String path, String message) {
    /** The path has the names of unknown fields, and a parser's message may quote the text. */
    public Problem {
        path = SecretMask.forInput(List.of(path.split("[.\\[\\]]", -1))).apply(path);
        message = SecretMask.BY_FORM.apply(message);
    }

    /** Returns the path and the message on one line. */
    @Override
    public String toString() {
        return path.isEmpty() ? message : path + ": " + message;
    }
}
