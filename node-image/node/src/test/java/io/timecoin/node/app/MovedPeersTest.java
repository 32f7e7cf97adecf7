package io.timecoin.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.spi.InetAddressResolverProvider;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Peers whose DNS names change their address. */
@Tag("slow")
class MovedPeersTest {
    @Test
    void aNameIsLookedUpAnewEachTime(@TempDir Path services) throws Exception {
        Path service = services.resolve("META-INF/services/" + InetAddressResolverProvider.class.getName());
        Files.createDirectories(service.getParent());
        Files.writeString(service, MovedNames.class.getName());

        Process node =
                new ProcessBuilder(
                                ProcessHandle.current().info().command().orElseThrow(),
                                "-XX:TieredStopAtLevel=1",
                                "--enable-native-access=ALL-UNNAMED",
                                "-cp",
                                services + File.pathSeparator + System.getProperty("java.class.path"),
                                MovedNames.class.getName())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        List<String> said;
        try (var out = node.inputReader(StandardCharsets.UTF_8)) {
            said = out.readAllLines();
        }

        assertThat(node.waitFor()).isZero();
        assertThat(said).endsWith("unknown", "127.0.0.1", "127.0.0.2");
    }
}
