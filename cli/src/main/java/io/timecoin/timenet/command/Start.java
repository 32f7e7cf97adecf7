package io.timecoin.timenet.command;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.machine.Machine;
import io.timecoin.timenet.local.LocalNetwork;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet start}, which starts a stopped local masternode. */
@Command(name = "start", description = "Starts a stopped masternode.")
final class Start implements Callable<Integer> {
    private final Machine machine;
    @Mixin private final NetworkOption network = new NetworkOption();

    @Parameters(paramLabel = "NODE", description = "Name of the masternode, such as gold-0.")
    private String node = "";

    Start(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() {
        boolean answers = new LocalNetwork(machine, network.existing(machine)).start(node);
        machine.terminal().print(node + (answers ? " runs" : " has started, but is not responding yet"));
        return ExitCode.OK.number();
    }
}
