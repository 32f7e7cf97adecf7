package io.timecoin.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.cli.CommandException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A release publishes its own section of the changelog, and no other. */
class ReleaseNotesTest {
    private static final String CHANGELOG =
            """
            # Changelog

            ## 2.0.0

            ## 1.1.10

            * Newer.

            ## 1.1.1

            ### Fixed

            * A fault.

            ## 1.0.0

            * First.
            """;

    @Test
    void notesKeepSubsectionsAndEndAtTheNextRelease() {
        assertThat(ReleaseNotes.of(CHANGELOG, "1.1.1")).isEqualTo("### Fixed\n\n* A fault.\n");
    }

    @Test
    void notesOfTheFirstReleaseEndWithTheFile() {
        assertThat(ReleaseNotes.of(CHANGELOG, "1.0.0")).isEqualTo("* First.\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.0.0", "1.1", "3.0.0"})
    void anEmptyOrMissingSectionIsRefused(String version) {
        assertThatThrownBy(() -> ReleaseNotes.of(CHANGELOG, version))
                .isInstanceOf(CommandException.class)
                .hasMessageStartingWith("CHANGELOG.md has no notes for " + version + ";");
    }

    @Test
    void theWorkflowPublishesTheNotes() {
        assertThat(Path.of("../../.github/workflows/build.yaml"))
                .content()
                .contains("--notes-file dist/" + ReleaseNotes.FILE);
    }
}
