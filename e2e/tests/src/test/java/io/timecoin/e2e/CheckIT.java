package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code timenet check} passes this build as local processes. */
@Order(6)
class CheckIT {
    private final Timenet timenet;

    CheckIT(@TempDir Path folder) {
        timenet = new Timenet(folder);
    }

    @Test
    void theNetworkSurvivesEveryStepAndLeavesNothing() throws IOException {
        timenet.copyImages(SharedImages.ofNodes(), "time-node/" + CurrentRelease.VERSION);

        CommandResult result =
                timenet.run(
                        "check",
                        "--image=time-node:" + CurrentRelease.VERSION,
                        "--report-dir=target/reports",
                        "--timeout=8m",
                        timenet.portOption());

        assertThat(result.succeeded().output())
                .contains("version " + CurrentRelease.VERSION, "the check passed")
                .containsPattern("several inputs: [1-9]\\d* payments final, .* [1-9]\\d* of them decided")
                .containsPattern("late rivals: [1-9]\\d* sent, [1-9]\\d* refusals by nodes");
        assertThat(timenet.stateFolder().getParent()).isEmptyDirectory();
        assertThat(timenet.run("image", "ls").succeeded().output()).doesNotContain("check-");
    }
}
