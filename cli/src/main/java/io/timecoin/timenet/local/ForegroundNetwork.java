package io.timecoin.timenet.local;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.machine.Machine;
import io.timecoin.cli.machine.NetworkFolder;
import io.timecoin.cli.machine.PortBlock;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.timenet.place.Documents;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A local network that this process supervises itself, and that stops with it. */
public final class ForegroundNetwork {
    private final LocalNetwork network;
    private final LocalPlatform platform;
    private final Thread supervisor;

    private ForegroundNetwork(LocalNetwork network) {
        this.network = network;
        this.platform = network.platform();
        this.supervisor =
                new Thread(
                        new Supervisor(network.folder(), platform, network.machine().clock())::run,
                        "supervisor");
    }

    /**
     * Creates or updates the network's files. The caller must ensure that no other process uses them.
     *
     * @param source the manifest's origin, for error messages
     * @throws CommandException if the stored network cannot be changed to this one
     */
    public static ForegroundNetwork prepare(
            Machine machine, TimeNetwork wanted, PortBlock ports, String source)
            throws IOException {
        List<String> beyond = LocalPlace.beyondLimits(wanted);
        if (!beyond.isEmpty()) {
            throw CommandException.refused(source, beyond);
        }
        NetworkFolder folder = machine.networks().network(wanted.getMetadata().getName());
        NetworkFiles files = new NetworkFiles(machine, folder);
        Optional<TimeNetwork> stored = folder.desired();
        if (stored.isEmpty()) {
            files.create(wanted, ports);
        } else {
            if (!DesiredState.sameSpec(stored.get(), wanted)) {
                new Documents().checkChange(stored.get(), wanted, source);
            }
            files.renew(wanted, Optional.of(ports.base()));
        }
        new DesiredState(machine, folder).store(wanted);
        return new ForegroundNetwork(new LocalNetwork(machine, folder));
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
        platform.close();
        network.end(network.folder().allNodes());
    }

    /** Removes the chain and the keys of a network that has stopped. */
    public void delete() {
        Deletion.delete(network.folder().path(), network.folder().allNodes());
    }
}
