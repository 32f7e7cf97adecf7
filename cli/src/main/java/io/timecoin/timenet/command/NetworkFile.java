package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.machine.Machine;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.Masternodes;
import io.timecoin.operator.rollout.pass.RolloutInput;
import io.timecoin.timenet.place.Documents;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Parameters;

/** The {@code FILE} argument, which names a TimeNetwork manifest. */
final class NetworkFile {
    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "A TimeNetwork manifest. Default for a network that does not exist yet: manifests/networks/testnet.yaml.")
    private Optional<Path> file = Optional.empty();

    boolean isGiven() {
        return file.isPresent();
    }

    /** Returns the given path, or the default manifest. */
    Path path(Machine machine) {
        return file.orElseGet(() ->
                machine.checkout()
                        .map(root -> root.resolve("manifests/networks/testnet.yaml"))
                        .orElseThrow(() -> CommandException.badInput("name a FILE")));
    }

    /**
     * Reads and validates the manifest.
     *
     * @param name overrides the network name in the manifest
     */
    TimeNetwork read(Machine machine, Optional<String> name) {
        TimeNetwork applied = new Documents().read(path(machine), machine.terminal()::say);
        name.ifPresent(applied.getMetadata()::setName);
        return withSizeConfirmed(applied);
    }

    /** Confirms the size: only a patch, not a whole manifest, can drop pools unnoticed (rollouts.md, Scaling). */
    private static TimeNetwork withSizeConfirmed(TimeNetwork network) {
        String size = Integer.toString(Masternodes.of(network.getSpec()).size());
        network.setMetadata(
                network.getMetadata()
                        .edit()
                        .addToAnnotations(RolloutInput.CONFIRMED_SIZE, size)
                        .build());
        return network;
    }
}
