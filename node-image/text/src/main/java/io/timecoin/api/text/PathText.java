package io.timecoin.api.text;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes paths that were written for a shell, or damaged by copying, and so name another place than was meant. */
public final class PathText {
    private record Mistake(Pattern form, String cause) {
        Mistake(String form, String cause) {
            this(Pattern.compile(form), cause);
        }
    }

    private static final List<Mistake> MISTAKES =
            List.of(
                    new Mistake("\\A\\z", "is empty"),
                    new Mistake("(^|/)\\$|\\$[{(]|%[A-Za-z_]+%", "has a variable, which is not expanded"),
                    new Mistake("^~", "begins with a ~ that is not expanded"),
                    new Mistake("^[\"'`\\p{Pi}\\p{Pf}\u201e]", "begins with a quotation mark"),
                    new Mistake(
                            "^[\\s\\p{Z}]|[\\s\\p{Z}]\\z|[\\p{Cf}\\p{Cc}]",
                            "begins or ends with a blank, or has an invisible character"));

    private PathText() {}

    /** Returns what is probably wrong with a path, as a predicate such as {@code is empty}. It quotes nothing. */
    public static Optional<String> mistake(Path path) {
        return MISTAKES.stream()
                .filter(mistake -> mistake.form().matcher(path.toString()).find())
                .map(Mistake::cause)
                .findFirst();
    }

    /**
     * Like {@link #mistake}, for a path that is about to be created. The folders of an absolute path that exist already
     * may have any name.
     */
    public static Optional<String> mistakeInNew(Path path) {
        Path existing = path.getParent();
        while (existing != null && !Files.isDirectory(existing)) {
            existing = existing.getParent();
        }
        return mistake(existing != null && path.isAbsolute() ? existing.relativize(path) : path);
    }
}
