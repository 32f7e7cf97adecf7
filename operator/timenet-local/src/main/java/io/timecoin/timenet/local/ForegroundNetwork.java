package io.timecoin.timenet.local;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.timenet.local.process.SupervisorProcess;
import io.timecoin.timenet.local.state.DataDeletion;
import io.timecoin.timenet.local.state.DesiredState;
import io.timecoin.timenet.local.state.NetworkFiles;
import io.timecoin.timenet.local.supervisor.LocalDriver;
import io.timecoin.timenet.local.supervisor.Supervisor;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import java.io.IOException;
import java.util.Optional;

/** A local network that this process supervises itself, and that stops with it. */
public final class ForegroundNetwork {
    private final LocalNetwork network;
    private final LocalDriver driver;
    private final Thread supervisor;

    private ForegroundNetwork(LocalNetwork network) {
        this.network = network;
        this.driver = network.platform();
        this.supervisor =
                new Thread(new Supervisor(network.folder(), driver, network.context().clock())::run, "supervisor");
    }

    /**
     * Creates or updates the network's files. The caller must ensure that no other process uses them.
     *
     * @param source the manifest's origin, for error messages
     * @throws CommandException if the stored network cannot be changed to this one
     */
    public static ForegroundNetwork prepare(CliContext context, TimeNetwork wanted, PortBlock ports, String source)
            throws IOException {
        LocalPlatform.requireSupported(wanted, source);
        NetworkFolder folder = Networks.of(context).network(wanted.getMetadata().getName());
        NetworkFiles files = new NetworkFiles(context, folder);
        Optional<TimeNetwork> stored = folder.desired();
        if (stored.isEmpty()) {
            files.create(wanted, ports);
        } else {
            if (!DesiredState.sameSpec(stored.get(), wanted)) {
                new ManifestLoader().checkChange(stored.get(), wanted, source);
            }
            files.update(wanted, Optional.of(ports.base()));
        }
        new DesiredState(context, folder).store(wanted);
        return new ForegroundNetwork(new LocalNetwork(context, folder));
    }

    public LocalNetwork network() {
        return network;
    }

    /** Starts every masternode, including those that were stopped by hand. Call it once. */
    public void start() {
        network.folder().nodes().forEach(node -> node.setStopped(false));
        new SupervisorProcess(network.folder()).recordSelf("foreground");
        supervisor.start();
    }

    /** Stops the supervisor, then the masternodes, and waits for all of them. */
    public void stop() throws InterruptedException {
        supervisor.interrupt();
        supervisor.join();
        driver.close();
        network.stopNodes(network.folder().allNodes());
    }

    /** Removes the chain and the keys of a network that has stopped. */
    public void delete() {
        DataDeletion.delete(network.folder().path(), network.folder().allNodes());
    }
}
