package io.timecoin.crds.check;

/**
 * One validation error in a manifest.
 *
 * @param path the field, such as {@code spec.masternodes[1].name}; empty for the whole document
 * @param message what is wrong and what is allowed
 */
public record Problem(String path, String message) {

    /** Returns the path and the message on one line. */
    @Override
    public String toString() {
        return path.isEmpty() ? message : path + ": " + message;
    }
}
