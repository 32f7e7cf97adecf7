package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanOfNewNetworkTest {
    @Test
    void onThisMachineItRefusesAGenesisThatUpWouldRefuseAndNamesEveryFault(@TempDir Path home) throws IOException {
        try (Places places = new Places(home)) {
            String example = Files.readString(Path.of("../../manifests/networks/mainnet.yaml"));
            places.write("net.yaml", example.replace("blockInterval: 10m", "blockInterval: 1500ms"));

            Places.Run plan = places.run("plan ~/net.yaml");

            assertThat(plan.code()).as(plan.output()).isOne();
            assertThat(plan.output()).contains("placeholder", "must be whole seconds");
        }
    }
}
