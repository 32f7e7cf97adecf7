package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates a network with the node of release 1.6.0, which cannot read a genesis that names its rule set. */
class PreviousImageIT {
    private final Path folder;
    private final Timenet timenet;

    PreviousImageIT(@TempDir Path folder) {
        this.folder = folder;
        timenet = new Timenet(folder);
    }

    @AfterEach
    void takeDown() {
        timenet.down();
    }

    @Test
    void theRefusalNamesTheFieldWithWhichTheNetworkStarts() throws IOException {
        PreviousRelease previous = PreviousRelease.requireBeforeRuleSet4();
        timenet.copyImages(previous.images(), "time-node/" + previous.version());
        String example = Files.readString(previous.checkout().resolve("manifests/networks/testnet.yaml"));

        CommandResult refused = up(example);

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.output()).contains("set spec.chain.firstRuleSet to 1");

        up(example.replace("blockInterval: 2s", "blockInterval: 2s\n    firstRuleSet: 1")).succeeded();

        assertThat(timenet.status().getStatus().version()).isEqualTo(previous.version());
    }

    private CommandResult up(String yaml) throws IOException {
        Path manifest = Files.writeString(folder.resolve("network.yaml"), yaml);
        return timenet.run("up", manifest.toString(), timenet.portOption());
    }
}
