package io.timecoin.crds.v1alpha1;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An image as {@code name:tag}, {@code name:tag@digest} or {@code name@digest}.
 *
 * @param name repository, with its registry where one is written
 * @param tag the tag; for an image without one its digest, {@code sha256:...}, which registries accept in place of a
 *     tag
 */
public record ImageReference(String name, String tag) {

    /** The pattern that the CRD requires of {@code spec.image}. */
    public static final String PATTERN =
            "^[a-z0-9]+([._-]+[a-z0-9]+)*(:[0-9]+)?(/[a-z0-9]+([._-]+[a-z0-9]+)*)*(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}(@sha256:[a-f0-9]{64})?|@sha256:[a-f0-9]{64})$";

    private static final Pattern FORM = Pattern.compile(PATTERN);

    /**
     * Parses an image reference.
     *
     * @throws IllegalArgumentException if it is malformed, or has neither a tag nor a digest
     */
    public static ImageReference parse(String image) {
        Matcher matcher = FORM.matcher(image);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "\"%s\" is not an image: write name:tag, such as time-node:1.1.0, or name@sha256:digest"
                            .formatted(image));
        }
        int digest = image.indexOf('@');
        String tagged = digest < 0 ? image : image.substring(0, digest);
        int colon = tagged.lastIndexOf(':');
        return colon > tagged.lastIndexOf('/')
                ? new ImageReference(tagged.substring(0, colon), tagged.substring(colon + 1))
                : new ImageReference(tagged, image.substring(digest + 1));
    }

    /** Whether a digest alone names the image. Such an image can only be pulled, not built. */
    public boolean isDigest() {
        return tag.contains(":");
    }

    @Override
    public String toString() {
        return name + (isDigest() ? "@" : ":") + tag;
    }
}
