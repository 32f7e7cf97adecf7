package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.cli.context.StateLock;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.local.ServedConsole;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.local.process.ProcessStep;
import io.timecoin.timenet.local.process.SupervisorProcess;
import io.timecoin.timenet.local.supervisor.FolderWatch;
import io.timecoin.timenet.local.supervisor.LocalDriver;
import io.timecoin.timenet.local.supervisor.Supervisor;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The hidden command that runs a network's supervisor; {@code timenet up} starts it in the background. */
@Command(name = "supervise", hidden = true, description = "Supervises a network.")
final class Supervise implements Callable<Integer> {
    private final CliContext context;

    @Parameters(index = "0", paramLabel = "NAME", description = "The network.")
    private String name = "";

    @Parameters(index = "1", paramLabel = "PROGRAM", description = "Id of the build that runs it.")
    private String program = "";

    Supervise(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        NetworkFolder network = Networks.of(context).existing(Optional.of(name));
        PortBlock ports =
                StateFiles.read(network.ports(), PortBlock.class)
                        .orElseThrow(
                                () -> CommandException.failed("network " + name + " was never prepared; timenet up"));
        StateLock lock =
                StateLock.acquire(network.supervisorLock(), ProcessStep.GRACE)
                        .orElseThrow(() -> CommandException.failed("network " + name + " has a supervisor already"));
        NodeProcesses processes = new NodeProcesses(network, ImageStore.of(context), context.java());
        try (lock;
                LocalDriver driver = new LocalDriver(network, processes, ports, context.clock())) {
            FolderWatch watch = new FolderWatch(network, program);
            new SupervisorProcess(network).recordSelf(program);
            try (ServedConsole _ = ServedConsole.start(context, network)) {
                watch.guard(new Supervisor(network, driver, context.clock())::run);
            }
        }
        return ExitCode.OK.number();
    }
}
