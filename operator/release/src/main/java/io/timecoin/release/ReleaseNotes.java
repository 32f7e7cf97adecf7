package io.timecoin.release;

import static java.util.stream.Collectors.joining;

import io.timecoin.cli.CommandException;

/** Extracts the notes of one release from the changelog. */
final class ReleaseNotes {
    static final String FILE = "RELEASE_NOTES";

    private static final String RELEASE_HEADING = "## ";

    private ReleaseNotes() {}

    /**
     * Returns the version's section without its heading.
     *
     * @throws CommandException if the section is missing or empty
     */
    static String of(String changelog, String version) {
        String heading = RELEASE_HEADING + version;
        String section =
                changelog
                        .lines()
                        .dropWhile(line -> !line.equals(heading))
                        .skip(1)
                        .takeWhile(line -> !line.startsWith(RELEASE_HEADING))
                        .collect(joining("\n"))
                        .strip();
        if (section.isEmpty()) {
            throw CommandException.badInput(
                    "CHANGELOG.md has no notes for %s; add them under the heading \"%s\"".formatted(version, heading));
        }
        return section + "\n";
    }
}
