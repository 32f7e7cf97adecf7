package io.timecoin.node.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a JVM with the node's flags out of memory. */
class OutOfMemoryTest {
    private static final Path FLAGS = Path.of("src/main/image/jvm.options");

    @TempDir private Path folder;

    @Test
    void aNodeWithoutMemoryFailsAndDoesNotBlameItsData() throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        Files.readAllLines(FLAGS).stream().filter(line -> line.startsWith("-")).forEach(command::add);
        command.addAll(List.of("-Xmx32m", "-cp", System.getProperty("java.class.path"), Hoarder.class.getName()));
        Process process = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(printed).isEqualTo(NodeExitCode.FAILED);
        assertThat(printed).contains("OutOfMemoryError: Java heap space");
    }

    /** Allocates until the heap is exhausted. */
    static final class Hoarder {
        private Hoarder() {}

        public static void main(String[] arguments) {
            List<byte[]> kept = new ArrayList<>();
            while (kept.size() < Integer.MAX_VALUE) {
                kept.add(new byte[1 << 20]);
            }
        }
    }
}
