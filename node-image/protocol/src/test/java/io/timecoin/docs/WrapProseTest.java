package io.timecoin.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

/** The formatter of the manual, {@code .ci/wrap-prose}, moves line breaks in prose and changes nothing else. */
class WrapProseTest {
    @Test
    void itFillsParagraphsAndListItems() throws Exception {
        assertThat(wrapped("one\ntwo three four five\n\n* äää ööö üüü ßßßßßß ééé\n10. one two three four\n"))
                .isEqualTo("one two three four\nfive\n\n* äää ööö üüü ßßßßßß\n  ééé\n10. one two three\n    four\n");
    }

    @Test
    void itBreaksNoCodeSpanOrLink() throws Exception {
        assertThat(wrapped("Run this: `timenet up --on kind`, see [the short tour](tour.md).\n"))
                .isEqualTo("Run this:\n`timenet up --on kind`,\nsee\n[the short tour](tour.md).\n");
    }

    @Test
    void noLineStartsAListByAccident() throws Exception {
        assertThat(wrapped("The exit code is now 1. Ask\n")).isEqualTo("The exit code is\nnow 1. Ask\n");
    }

    @Test
    void itLeavesHeadingsTablesAndCodeAsTheyAre() throws Exception {
        String page =
                """
                # A heading that is longer than a line

                | a table | that is longer than a line |
                |---|---|

                    timenet up      # indented code
                    timenet down

                ```yaml
                fenced: code
                that: is longer than a line
                ```

                1. A step:

                       timenet status    # its command
                """;

        assertThat(wrapped(page)).isEqualTo(page);
    }

    private static String wrapped(String page) throws IOException, InterruptedException {
        Process formatter = new ProcessBuilder("../../.ci/wrap-prose", "20").redirectErrorStream(true).start();
        try (OutputStream input = formatter.getOutputStream()) {
            input.write(page.getBytes(UTF_8));
        }
        String output = new String(formatter.getInputStream().readAllBytes(), UTF_8);
        assertThat(formatter.waitFor()).as(output).isZero();
        return output;
    }
}
