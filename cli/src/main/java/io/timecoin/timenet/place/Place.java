package io.timecoin.timenet.place;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.machine.NetworkChoice;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A platform that runs networks: this machine or a Kubernetes cluster. */
public interface Place extends AutoCloseable {
    /** Returns a name for messages, such as {@code this machine}. */
    String description();

    /** Lists the networks, sorted by name. */
    List<PlacedNetwork> networks();

    /**
     * Creates or updates a network from a manifest, without waiting for it to become ready.
     *
     * @param applied the validated manifest, with the network's final name
     * @param source the manifest's origin, for messages
     * @throws CommandException if the manifest is rejected; the network is then unchanged
     */
    PlacedNetwork bringUp(TimeNetwork applied, String source) throws IOException;

    /**
     * Returns what {@link #bringUp} would do with this manifest, without changing anything.
     *
     * @throws CommandException listing every reason if the manifest would be rejected
     */
    ProposedChange propose(TimeNetwork applied, String source);

    /**
     * Resumes an existing network with its stored spec, without waiting for it to become ready.
     *
     * @param name see {@link NetworkChoice}
     * @return empty if there is no such network
     */
    Optional<PlacedNetwork> resume(Optional<String> name) throws IOException;

    /** Releases this client's resources; networks keep running. */
    @Override
    void close();

    /**
     * Selects a network as {@link NetworkChoice} describes.
     *
     * @throws CommandException if there is no such network
     */
    default PlacedNetwork network(Optional<String> name) {
        List<PlacedNetwork> all = networks();
        return named(all, choice(all).choose(name));
    }

    /** Like {@link #network}, but returns empty if there is no such network. */
    default Optional<PlacedNetwork> find(Optional<String> name) {
        List<PlacedNetwork> all = networks();
        return choice(all).find(name).map(chosen -> named(all, chosen));
    }

    private NetworkChoice choice(List<PlacedNetwork> all) {
        return new NetworkChoice(all.stream().map(PlacedNetwork::name).toList(), description());
    }

    private static PlacedNetwork named(List<PlacedNetwork> all, String name) {
        return all.stream()
                .filter(network -> network.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
