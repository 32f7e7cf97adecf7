package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.machine.Machine;
import io.timecoin.cli.machine.NodeFolder;
import io.timecoin.timenet.local.NodeProcesses;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet stop}, which stops a local masternode and keeps it down. */
@Command(
        name = "stop",
        description = "Stops a masternode and keeps it down, to simulate a failed host.")
final class Stop implements Callable<Integer> {
    private final Machine machine;
    @Mixin private final NetworkOption network = new NetworkOption();

    @Parameters(paramLabel = "NODE", description = "Name of the masternode, such as gold-0.")
    private String node = "";

    Stop(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() {
        NodeFolder folder = network.node(machine, node);
        folder.setStopped(true);
        if (!NodeProcesses.end(folder, machine.clock().instant())) {
            throw CommandException.failed(node + " is still running after SIGKILL; see its log");
        }
        machine.terminal()
                .print(node + " is down until timenet start " + node + ", or until a rollout");
        return ExitCode.OK.number();
    }
}
