package io.timecoin.timenet.local;

import io.timecoin.api.NodeAccess;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.machine.Assignment;
import io.timecoin.cli.machine.Machine;
import io.timecoin.cli.machine.NetworkFolder;
import io.timecoin.cli.machine.NodeFolder;
import io.timecoin.cli.machine.PortBlock;
import io.timecoin.cli.machine.StateFiles;
import io.timecoin.cli.machine.StateLock;
import io.timecoin.console.network.NetworkChange;
import io.timecoin.console.network.RefusedException;
import io.timecoin.console.network.WatchedNetwork;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.PreviousImage;
import io.timecoin.operator.rollout.pass.Promotions;
import io.timecoin.timenet.place.Documents;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Adapts a local network to the interface that the web console uses. */
public record ConsoleView(LocalNetwork network) implements WatchedNetwork {
    public ConsoleView(Machine machine, NetworkFolder folder) {
        this(new LocalNetwork(machine, folder));
    }

    @Override
    public TimeNetwork seen() {
        TimeNetwork whole = network.desired();
        whole.setStatus(network.seen());
        return whole;
    }

    @Override
    public List<String> events() {
        return network.events();
    }

    @Override
    public SortedMap<String, NodeAccess> nodes() {
        PortBlock ports = network.ports();
        SortedMap<String, NodeAccess> nodes = new TreeMap<>();
        for (NodeFolder node : network.folder().nodes()) {
            int slot = node.assignment().map(Assignment::slot).orElse(0);
            Optional<String> cookie = StateFiles.readText(node.cookie()).map(String::strip);
            nodes.put(node.name(), new NodeAccess(ports.rpcUri(slot), cookie));
        }
        return nodes;
    }

    @Override
    public void change(NetworkChange change) throws IOException, RefusedException {
        NetworkFolder folder = network.folder();
        try (StateLock _ = folder.takeCommandLock()) {
            network.abandoned()
                    .ifPresent(why -> {
                        throw CommandException.notFound(why);
                    });
            new DesiredState(network.machine(), folder).store(wanted(change));
        } catch (CommandException e) {
            throw new RefusedException(String.valueOf(e.getMessage()), e);
        }
    }

    private TimeNetwork wanted(NetworkChange change) {
        Documents documents = new Documents();
        TimeNetwork desired = network.desired();
        return switch (change) {
            case PAUSE -> documents.withPaused(desired, true);
            case GO_ON -> documents.withPaused(desired, false);
            case PROMOTE -> documents.withAnnotation(desired, Promotions.ANNOTATION, promotion());
            case ROLL_BACK -> documents.withImage(desired, previousImage(desired));
        };
    }

    private String promotion() {
        return Optional.ofNullable(network.status().rollout())
                .filter(rollout -> Promotions.hold(rollout).isPresent())
                .map(Promotions::valueFor)
                .orElseThrow(() -> CommandException.notFound(Promotions.NOTHING_HELD));
    }

    private String previousImage(TimeNetwork desired) {
        String image = desired.getSpec().image();
        return PreviousImage.of(network.status(), image)
                .filter(previous -> !network.lacks(ImageReference.parse(previous)))
                .orElseThrow(() ->
                        CommandException.notFound(
                                "no other image of a completed rollout is on this machine: there is"
                                        + " nothing to go back to"));
    }
}
