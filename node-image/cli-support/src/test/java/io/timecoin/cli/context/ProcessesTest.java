package io.timecoin.cli.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ProcessesTest {
    private final Path folder;
    private final Process process;
    private final ProcessRecord record;

    ProcessesTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        process =
                new ProcessBuilder("sh", "-c", "read end", "node=" + folder + "/gold-10")
                        .directory(folder.toFile())
                        .start();
        record = Processes.record(process.toHandle(), "revision", 0);
    }

    @AfterEach
    void end() {
        process.destroyForcibly();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs /proc")
    void aProcessIsFoundAgainWhateverTheClockWasSetTo() {
        assertThat(Processes.find(clockSet(record), folder)).contains(process.toHandle());
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs /proc")
    void aProcessThatVersion100StartedIsFoundAgainWhateverTheClockWasSetTo() {
        assertThat(Processes.find(clockSet(withoutBirth(record)), folder)).contains(process.toHandle());
    }

    @Test
    void anotherProcessWithItsPidIsNotTakenForIt() {
        ProcessRecord other = new ProcessRecord(record.pid(), record.startedAt(), "revision", 0, null, "a boot 4711");

        assertThat(Processes.find(other, folder)).isEmpty();
        assertThat(Processes.find(clockSet(withoutBirth(record)), Path.of("/"))).isEmpty();
    }

    @Test
    void aProcessThatEndedIsFoundNoMore() throws InterruptedException {
        process.destroyForcibly().waitFor();

        assertThat(Processes.find(record, folder)).isEmpty();
    }

    /** Repeated, because the parent must reap the process in the middle of a check. */
    @Test
    @Tag("slow")
    void aProcessThatEndedDoesNotRunAgainWhileItIsReaped() throws IOException {
        for (int i = 0; i < 500; i++) {
            Process killed = new ProcessBuilder("cat").start();

            killed.destroyForcibly();
            while (Processes.isRunning(killed.pid())) {
                Thread.onSpinWait();
            }

            do {
                assertThat(Processes.isRunning(killed.pid())).isFalse();
            } while (killed.isAlive());
        }
    }

    /**
     * A JVM has no working directory once its first thread has exited. Repeated, because the other threads follow
     * quickly.
     */
    @RepeatedTest(10)
    @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs /proc")
    void aProcessThatVersion100StartedIsFoundUntilItsLastThreadHasExited() throws IOException {
        Process jvm = startJvm();
        ProcessRecord old = clockSet(withoutBirth(Processes.record(jvm.toHandle(), "revision", 0)));

        jvm.toHandle().destroyForcibly();
        while (Processes.find(old, folder).isPresent()) {
            Thread.onSpinWait();
        }

        assertThat(Processes.isRunning(jvm.pid())).isFalse();
    }

    private Process startJvm() throws IOException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        String classPath = System.getProperty("java.class.path");
        Process jvm =
                new ProcessBuilder(java.toString(), "-cp", classPath, Idle.class.getName())
                        .directory(folder.toFile())
                        .start();
        assertThat(jvm.inputReader().readLine()).isEqualTo("started");
        return jvm;
    }

    /** Runs until its standard input ends. */
    static final class Idle {
        private Idle() {}

        public static void main(String[] arguments) {
            IO.println("started");
            IO.readln();
        }
    }

    @Test
    void aCommandLineIsSearchedForWholeWords() {
        assertThat(Processes.findByCommandLine("node=" + folder + "/gold-10")).contains(process.toHandle());
        assertThat(Processes.findByCommandLine("node=" + folder + "/gold-1")).isEmpty();
    }

    /** The record as it appears after the system clock was set an hour ahead. */
    private static ProcessRecord clockSet(ProcessRecord record) {
        return new ProcessRecord(
                record.pid(),
                record.startedAt().minus(Duration.ofHours(1)),
                record.revision(),
                record.crashes(),
                record.stopRequestedAt(),
                record.birth());
    }

    private static ProcessRecord withoutBirth(ProcessRecord record) {
        return new ProcessRecord(record.pid(), record.startedAt(), record.revision(), record.crashes(), null, null);
    }
}
