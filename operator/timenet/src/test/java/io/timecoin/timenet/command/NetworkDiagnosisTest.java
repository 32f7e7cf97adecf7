package io.timecoin.timenet.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Terminal;
import io.timecoin.timenet.local.LocalNetwork;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkDiagnosisTest {
    private static final String CAUSE = "2 of 4 masternodes live";

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final Places places;
    private final NetworkDiagnosis diagnosis;

    NetworkDiagnosisTest(@TempDir Path home) throws IOException {
        places = new Places(home);
        places.create(Places.HERE + "/testnet", false);
        NetworkFolder folder = places.folder("testnet");
        ConditionBuilder unready =
                new ConditionBuilder().withType("Ready").withStatus("False").withReason("QuorumLost");
        folder.setStatus(folder.status().toBuilder().conditions(List.of(unready.withMessage(CAUSE).build())).build());
        PrintStream stream = new PrintStream(written, true, UTF_8);
        diagnosis = new NetworkDiagnosis(new Terminal(stream, stream, false), new LocalNetwork(places.context, folder));
    }

    @AfterEach
    void close() {
        places.close();
    }

    @ParameterizedTest
    @CsvSource({"OK, false", "FAILED, true", "TIMED_OUT, true"})
    void anExitCodeOfFailureGetsItsCause(ExitCode code, boolean isExplained) throws Exception {
        assertThat(diagnosis.explain(code::number)).isEqualTo(code.number());

        assertThat(written.toString(UTF_8).contains(CAUSE)).isEqualTo(isExplained);
    }

    @ParameterizedTest
    @CsvSource({"FAILED, true", "TIMED_OUT, true", "BAD_INPUT, false"})
    void anErrorGetsItsCauseUnlessTheInputIsToBlame(ExitCode code, boolean isExplained) {
        CommandException failure = new CommandException(code, "not paid");

        assertThatThrownBy(() ->
                        diagnosis.explain(() -> {
                            throw failure;
                        }))
                .isSameAs(failure);

        assertThat(written.toString(UTF_8).contains(CAUSE)).isEqualTo(isExplained);
    }
}
