package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole local tour. The rest of its page requires a cluster. */
@Order(1)
class TourIT {
    private final ReaderShell shell;

    TourIT(@TempDir Path folder) throws IOException {
        shell = new ReaderShell(folder);
    }

    @AfterEach
    void close() {
        shell.close();
    }

    @Test
    void everyCommandDoesWhatThePageShows() throws IOException {
        new Tour(shell, "docs/tour.md").followThrough("rm -r");

        assertThat(shell.succeed("find ~ -name wallet -o -name testnet.yaml ! -path '*/manifests/*'"))
                .as("what the tour leaves behind")
                .isEmpty();
    }
}
