package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.machine.Machine;
import io.timecoin.timenet.local.NodeProcesses;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet kill}, which kills a local masternode to simulate a crash. */
@Command(
        name = "kill",
        description = "Kills a masternode to simulate a crash. It restarts automatically.")
final class Kill implements Callable<Integer> {
    private final Machine machine;
    @Mixin private final NetworkOption network = new NetworkOption();

    @Parameters(paramLabel = "NODE", description = "Name of the masternode, such as gold-0.")
    private String node = "";

    Kill(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() {
        if (!NodeProcesses.kill(network.node(machine, node))) {
            throw CommandException.notFound(node + " is not running");
        }
        machine.terminal().print(node + " was killed; the supervisor starts it again");
        return ExitCode.OK.number();
    }
}
