package io.timecoin.timenet.local;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Waiting;
import io.timecoin.cli.machine.Machine;
import io.timecoin.cli.machine.NetworkFolder;
import io.timecoin.cli.machine.PortBlock;
import io.timecoin.cli.machine.PortClaim;
import io.timecoin.cli.machine.StateFiles;
import io.timecoin.cli.machine.StateLock;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.operator.platform.Masternodes;
import io.timecoin.timenet.place.Documents;
import io.timecoin.timenet.place.KeptImage;
import io.timecoin.timenet.place.Place;
import io.timecoin.timenet.place.PlacedNetwork;
import io.timecoin.timenet.place.ProposedChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The platform that runs each masternode as a process on this machine.
 *
 * @param portBase the first port of a new network, if the user chose one
 * @param advertised this machine's public host name or address, if the user gave one
 */
public record LocalPlace(Machine machine, Optional<Integer> portBase, Optional<String> advertised)
        implements Place {
    @Override
    public String description() {
        return "this machine";
    }

    @Override
    public List<PlacedNetwork> networks() {
        return machine.networks().all().stream()
                .<PlacedNetwork>map(folder -> new LocalNetwork(machine, folder))
                .toList();
    }

    @Override
    public PlacedNetwork bringUp(TimeNetwork file, String source) throws IOException {
        NetworkFolder folder = machine.networks().network(file.getMetadata().getName());
        TimeNetwork applied = keepingRecovery(folder, file);
        List<String> beyond = beyondLimits(applied);
        if (!beyond.isEmpty()) {
            throw CommandException.refused(source, beyond);
        }
        boolean changed;
        boolean wasUp;
        try (StateLock _ = folder.takeCommandLock()) {
            wasUp = new SupervisorProcess(folder).running().isPresent();
            changed =
                    (folder.desired().isEmpty() && portBase.isEmpty())
                            ? startOnFreePorts(folder, applied, source)
                            : start(folder, applied, source, portBase);
        }
        if (wasUp && !changed) {
            machine.terminal().say("network " + folder.name() + " already matches the manifest");
        }
        return new LocalNetwork(machine, folder);
    }

    /** Holds the port claim until the supervisor binds the console port, which then reserves the block. */
    private boolean startOnFreePorts(NetworkFolder folder, TimeNetwork applied, String source)
            throws IOException {
        try (PortClaim ports = new NetworkFiles(machine, folder).claimPorts(applied)) {
            boolean changed = start(folder, applied, source, Optional.of(ports.block().base()));
            Waiting.until(ProcessStep.GRACE, () -> ServedConsole.address(folder).isPresent());
            return changed;
        }
    }

    private boolean start(
            NetworkFolder folder, TimeNetwork applied, String source, Optional<Integer> base)
            throws IOException {
        boolean changed = prepare(folder, applied, source, base);
        new SupervisorProcess(folder).ensure(machine);
        return changed;
    }

    @Override
    public Optional<PlacedNetwork> resume(Optional<String> name) throws IOException {
        Optional<PlacedNetwork> known = find(name);
        if (known.isPresent()) {
            NetworkFolder folder = machine.networks().network(known.get().name());
            try (StateLock _ = folder.takeCommandLock()) {
                TimeNetwork wanted = known.get().desired();
                String image = KeptImage.current(wanted, folder.status());
                new ImageSource(machine).require(ImageReference.parse(image));
                advertise(folder);
                new NetworkFiles(machine, folder).renew(wanted, portBase);
                new SupervisorProcess(folder).ensure(machine);
            }
        }
        return known;
    }

    @Override
    public ProposedChange propose(TimeNetwork file, String source) {
        NetworkFolder folder = machine.networks().network(file.getMetadata().getName());
        TimeNetwork applied = keepingRecovery(folder, file);
        Documents documents = new Documents();
        Optional<TimeNetwork> old = folder.desired();
        List<String> reasons = new ArrayList<>(beyondLimits(applied));
        old.ifPresent(known -> reasons.addAll(documents.problemsOfChange(known, applied)));
        TimeNetwork wanted =
                old.filter(_ -> reasons.isEmpty())
                        .map(known -> keepingCommands(documents, folder, applied, known))
                        .orElse(applied);
        Optional<CommandException> noImage =
                new ImageSource(machine).obstacle(ImageReference.parse(wanted.getSpec().image()));
        if (!reasons.isEmpty()) {
            noImage.ifPresent(why -> reasons.addAll(why.reasons()));
            throw CommandException.refused(source, reasons);
        }
        if (noImage.isPresent()) {
            throw noImage.get();
        }
        return ProposedChange.of(old, wanted, new LocalNetwork(machine, folder).forecast(wanted));
    }

    /** Lists the settings that the CRD allows but the local platform does not support. */
    static List<String> beyondLimits(TimeNetwork network) {
        List<String> reasons = new ArrayList<>();
        int masternodes = Masternodes.of(network.getSpec()).size();
        if (masternodes > PortBlock.MAX_MASTERNODES) {
            reasons.add(
                    "spec.masternodes: "
                            + masternodes
                            + " masternodes; one machine runs "
                            + PortBlock.MAX_MASTERNODES
                            + " at most; use Kubernetes for more");
        }
        for (MasternodePool pool : network.getSpec().masternodes()) {
            if (pool.keySecretRef() != null) {
                reasons.add(
                        "spec.masternodes: pool "
                                + pool.name()
                                + " takes its keys from a Secret; there are none on this machine,"
                                + " leave keySecretRef out");
            }
        }
        return reasons;
    }

    /** Validates, creates what is missing, and stores the spec last: the network is unchanged until then. */
    private boolean prepare(
            NetworkFolder folder, TimeNetwork applied, String source, Optional<Integer> base)
            throws IOException {
        Optional<TimeNetwork> old = folder.desired();
        TimeNetwork wanted = applied;
        if (old.isPresent()) {
            Documents documents = new Documents();
            documents.checkChange(old.get(), applied, source);
            wanted = keepingCommands(documents, folder, applied, old.get());
        }
        new ImageSource(machine).require(ImageReference.parse(wanted.getSpec().image()));
        advertise(folder);
        NetworkFiles creation = new NetworkFiles(machine, folder);
        if (old.isPresent()) {
            creation.renew(wanted, base);
        } else {
            boolean joins = wanted.getSpec().chain().join() != null;
            machine.terminal()
                    .say(
                            "network %s is new: creating %s"
                                    .formatted(folder.name(), joins ? "keys" : "keys and genesis"));
            creation.create(wanted, new PortBlock(base.orElseThrow()));
        }
        boolean changed = new DesiredState(machine, folder).store(wanted);
        folder.setApplied(applied);
        return changed;
    }

    private static TimeNetwork keepingRecovery(NetworkFolder folder, TimeNetwork file) {
        return folder.desired()
                .map(running -> Documents.keepingRecovery(running, file))
                .orElse(file);
    }

    private void advertise(NetworkFolder folder) {
        advertised.ifPresent(host -> StateFiles.writeText(folder.advertised(), host));
    }

    /** Keeps fields that commands have set unless the manifest changes them, like server-side apply. */
    private TimeNetwork keepingCommands(
            Documents documents, NetworkFolder folder, TimeNetwork applied, TimeNetwork known) {
        boolean fileEndorses =
                Stream.concat(Stream.of(applied), folder.applied().stream())
                        .anyMatch(file -> !file.getSpec().endorse().isEmpty());
        TimeNetwork wanted = keepingUpgrade(documents, folder, applied, known);
        return fileEndorses || known.getSpec().endorse().isEmpty()
                ? wanted
                : documents.withEndorsed(wanted, known.getSpec().endorse());
    }

    private TimeNetwork keepingUpgrade(
            Documents documents, NetworkFolder folder, TimeNetwork applied, TimeNetwork known) {
        Optional<String> before = folder.applied().map(network -> network.getSpec().image());
        Optional<String> kept = KeptImage.of(before, known, folder.status(), applied);
        kept.ifPresent(image -> machine.terminal().say(KeptImage.notice(folder.name(), image)));
        return kept.map(image -> documents.withImage(applied, image)).orElse(applied);
    }

    @Override
    public void close() {}
}
