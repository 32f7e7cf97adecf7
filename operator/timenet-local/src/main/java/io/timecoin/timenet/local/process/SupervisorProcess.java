package io.timecoin.timenet.local.process;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.ProcessRecord;
import io.timecoin.cli.context.Processes;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.cli.context.StateLock;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts, finds and stops the background process that supervises a local network. */
public record SupervisorProcess(NetworkFolder network) {
    /** A JVM starts within seconds, even on a busy machine. */
    private static final Duration START_LIMIT = Duration.ofSeconds(30);

    private static final List<Path> SETSID = List.of(Path.of("/usr/bin/setsid"), Path.of("/bin/setsid"));

    private static final List<String> JVM_FLAGS =
            List.of(
                    "-Xmx96m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-Xlog:aot=off",
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow");

    /**
     * The stored identity of the most recently started supervisor.
     *
     * @param program the ID of its build
     */
    record SupervisorRecord(ProcessRecord process, String program) {}

    /** Returns the supervisor process, if it is running. */
    public Optional<ProcessHandle> running() {
        return record().flatMap(known -> Processes.find(known.process(), network.path()));
    }

    private Optional<SupervisorRecord> record() {
        return StateFiles.readTransient(network.supervisorProcess(), SupervisorRecord.class);
    }

    /** Returns the build ID of the running supervisor, if any. */
    public Optional<String> program() {
        return running().flatMap(_ -> record()).map(SupervisorRecord::program);
    }

    /** Ensures that a supervisor of this build runs, replacing one of another build. Nodes are unaffected. */
    public void ensure(CliContext context) throws IOException {
        Path programs = context.directories().programs();
        SupervisorProgram program = SupervisorProgram.of(context.program()).installedIn(programs);
        if (!program().equals(Optional.of(program.id()))) {
            stop();
            start(program, context.java(), context.directories().asEnvironment());
            program.removeOthers(programs);
        }
    }

    /**
     * Starts a supervisor that outlives this process and its terminal, and waits until it has recorded itself.
     *
     * @param environment variables to add to this process's environment
     */
    public void start(SupervisorProgram program, Path java, Map<String, String> environment) throws IOException {
        List<String> command = new ArrayList<>(detached());
        command.add(java.toString());
        command.addAll(JVM_FLAGS);
        command.addAll(program.flags());
        command.addAll(List.of("-cp", program.classPathText(), "io.timecoin.timenet.Timenet"));
        command.addAll(List.of("supervise", network.name(), program.id()));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(network.path().toFile())
                        .redirectInput(new File("/dev/null"))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(network.supervisorLog().toFile()));
        builder.environment().putAll(environment);
        Process process = builder.start();
        boolean started = Poller.until(START_LIMIT, () -> running().isPresent() || !process.isAlive());
        if (!started || running().isEmpty()) {
            throw CommandException.failed("the supervisor did not start; its log is " + network.supervisorLog());
        }
    }

    /** Starts a new session if setsid is available; otherwise ignores the terminal's signals. */
    private static List<String> detached() {
        return SETSID.stream()
                .filter(Files::isExecutable)
                .findFirst()
                .map(setsid -> List.of(setsid.toString()))
                .orElse(List.of("/bin/sh", "-c", "trap '' HUP INT; exec \"$@\"", "sh"));
    }

    /** Records this process as the supervisor. */
    public void recordSelf(String program) {
        ProcessRecord process = Processes.record(ProcessHandle.current(), "", 0);
        StateFiles.writeTransient(
                network.supervisorProcess(), StateFiles.toJson(new SupervisorRecord(process, program)) + "\n");
    }

    /** Stops the supervisor; the masternodes keep running. */
    public void stop() {
        running()
                .ifPresent(handle -> {
                    handle.destroy();
                    if (!Poller.until(ProcessStep.GRACE, () -> running().isEmpty())) {
                        handle.destroyForcibly();
                        Poller.until(ProcessStep.GRACE, () -> running().isEmpty());
                    }
                });
    }

    /**
     * Stops the supervisor and takes its lock, so that no other can start meanwhile.
     *
     * @throws CommandException if an unrecorded supervisor holds the lock
     */
    public StateLock replace() {
        // The last threads of an exited process release its locks a moment later.
        Duration patience = running().isPresent() ? ProcessStep.GRACE : Duration.ZERO;
        stop();
        return StateLock.acquire(network.supervisorLock(), patience)
                .orElseThrow(() ->
                        CommandException.failed(
                                "the supervisor of network %s did not stop: it is the process that has %s open; nothing was stopped or removed"
                                        .formatted(network.name(), network.supervisorLock())));
    }
}
