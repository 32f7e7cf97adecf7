package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.machine.Machine;
import io.timecoin.cli.machine.NetworkFolder;
import io.timecoin.cli.machine.PortBlock;
import io.timecoin.cli.machine.StateFiles;
import io.timecoin.cli.machine.StateLock;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.local.LocalPlatform;
import io.timecoin.timenet.local.NodeProcesses;
import io.timecoin.timenet.local.ProcessStep;
import io.timecoin.timenet.local.ServedConsole;
import io.timecoin.timenet.local.Supervisor;
import io.timecoin.timenet.local.SupervisorProcess;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The hidden command that runs a network's supervisor; {@code timenet up} starts it in the background. */
@Command(name = "supervise", hidden = true, description = "Supervises a network.")
final class Supervise implements Callable<Integer> {
    private final Machine machine;

    @Parameters(index = "0", paramLabel = "NAME", description = "The network.")
    private String name = "";

    @Parameters(index = "1", paramLabel = "PROGRAM", description = "Id of the build that runs it.")
    private String program = "";

    Supervise(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() throws IOException {
        NetworkFolder network = machine.networks().existing(Optional.of(name));
        PortBlock ports =
                StateFiles.read(network.ports(), PortBlock.class)
                        .orElseThrow(() ->
                                CommandException.failed(
                                        "network " + name + " was never prepared; timenet up"));
        StateLock lock =
                StateLock.take(network.supervisorLock(), ProcessStep.GRACE)
                        .orElseThrow(() ->
                                CommandException.failed(
                                        "network " + name + " has a supervisor already"));
        NodeProcesses processes =
                new NodeProcesses(network, ImageStore.of(machine), machine.java());
        try (lock;
                LocalPlatform platform =
                        new LocalPlatform(network, processes, ports, machine.clock())) {
            new SupervisorProcess(network).recordSelf(program);
            try (ServedConsole _ = ServedConsole.start(machine, network)) {
                new Supervisor(network, platform, machine.clock()).run();
            }
        }
        return ExitCode.OK.number();
    }
}
