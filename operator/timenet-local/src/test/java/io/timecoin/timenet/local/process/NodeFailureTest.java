package io.timecoin.timenet.local.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class NodeFailureTest {
    private static final String EARLIER = "2026-12-21T03:51:48Z INFO  chain block committed height=67\n";

    @TempDir private Path folder;

    static Stream<Arguments> logs() {
        return Stream.of(
                Arguments.of(
                        "time-node: node.yaml: datadir: unknown key\nnetwork: \"x\" is no network\n",
                        "node.yaml: datadir: unknown key network: \"x\" is no network"),
                Arguments.of(
                        "java.lang.IllegalStateException: defect\n\tat io.timecoin.Node\n",
                        "java.lang.IllegalStateException: defect"),
                Arguments.of(
                        """
                        Aborting due to java.lang.OutOfMemoryError: Java heap space
                        #
                        # A fatal error has been detected by the Java Runtime Environment:
                        #
                        #  Internal Error (debug.cpp:289), pid=31536, tid=31537
                        #  fatal error: OutOfMemory encountered: Java heap space
                        #
                        # An error report file with more information is saved as:
                        # /var/lib/time/hs_err_pid31536.log
                        """,
                        "fatal error: OutOfMemory encountered: Java heap space"),
                Arguments.of("", EARLIER.strip().replaceAll(" +", " ")));
    }

    @ParameterizedTest
    @MethodSource("logs")
    void theLogTellsWhyANodeEnded(String end, String reason) throws IOException {
        Path log = Files.writeString(folder.resolve("log"), EARLIER + end);

        assertThat(NodeFailure.of(log, 0)).isEqualTo(reason);
    }

    @Test
    void aLogThatIsNotThereIsEmpty() {
        assertThat(NodeFailure.of(folder.resolve("log"), 0)).isEqualTo("the log is empty");
    }
}
