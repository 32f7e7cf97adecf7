package io.timecoin.timenet.local.state;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.PortClaim;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.ChainSpec;
import io.timecoin.node.chain.Genesis;
import io.timecoin.operator.platform.ChainSettings;
import io.timecoin.operator.platform.FirstRuleSet;
import io.timecoin.operator.platform.GenesisFile;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.Masternodes;
import io.timecoin.operator.platform.PlaceholderAddress;
import io.timecoin.operator.platform.TestnetFunding;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.local.process.SupervisorProcess;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates and updates a local network's files before its supervisor starts. */
public record NetworkFiles(CliContext context, NetworkFolder network) {

    /** Creates all files of a new network, replacing any that an interrupted command left. */
    public void create(TimeNetwork wanted, PortBlock ports) throws IOException {
        int masternodes = Masternodes.of(wanted.getSpec()).size();

        killLeftovers();
        PortBlock.requireFree(ports.used(masternodes));
        network.nodes().forEach(node -> DataDeletion.delete(node.path(), List.of(node)));
        StateFiles.write(network.ports(), ports);
        List<NodeProvisioner.Provisioned> prepared = new NodeProvisioner(network, ports).prepare(wanted);
        if (wanted.getSpec().chain().join() == null) {
            StateFiles.writeText(network.genesis(), genesis(wanted, prepared));
        } else {
            // The funding key pays the collateral of new masternodes.
            fundingKey();
        }
    }

    /**
     * Ends the masternodes of a deleted network that had no supervisor to end them.
     *
     * @throws CommandException if the network has lost only its manifest
     */
    public void killLeftovers() {
        network.nodes().forEach(NetworkFiles::requireUnused);
        List<ProcessHandle> left = NodeProcesses.findAll(network);
        NodeProcesses.killAll(left);
        if (!left.isEmpty()) {
            context.terminal()
                    .printErr(
                            "the folder of %s was deleted while it ran; %d of its processes were still running and were killed"
                                    .formatted(network.name(), left.size()));
        }
    }

    private static void requireUnused(NodeFolder node) {
        if (node.hasRun()) {
            throw CommandException.failed(
                    node.path()
                            + " belongs to a masternode that has run, but its network's manifest is missing;"
                            + " restore network.yaml beside it, or move the folder away");
        }
    }

    /** Mainnet coins have value, so its genesis has only the allocations in the spec. */
    private List<Genesis.Allocation> funding(TimeNetwork wanted) throws IOException {
        return switch (wanted.getSpec().chain().network()) {
            case TESTNET -> TestnetFunding.allocations(fundingKey().publicKey());
            case MAINNET -> List.of();
        };
    }

    /** Returns the funding key, generating it on first use. */
    private MasternodeKey fundingKey() throws IOException {
        if (StateFiles.readText(network.fundingKey()).isEmpty()) {
            StateFiles.createSecret(network.fundingKey(), MasternodeKey.generate().pem());
        }
        return MasternodeKey.parse(StateFiles.readText(network.fundingKey()).orElseThrow());
    }

    private String genesis(TimeNetwork wanted, List<NodeProvisioner.Provisioned> prepared) throws IOException {
        try {
            return GenesisFile.render(
                    wanted,
                    prepared.stream().map(NodeProvisioner.Provisioned::keyed).toList(),
                    context.clock().instant(),
                    funding(wanted));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw CommandException.badInput("the genesis cannot be created: " + e.getMessage());
        }
    }

    /**
     * Whether the manifest corrects the rule set of a genesis that the image refuses.
     *
     * @throws CommandException if it contradicts a genesis that must stay
     */
    public boolean isGenesisToBeRewritten(TimeNetwork wanted) {
        ChainSpec chain = wanted.getSpec().chain();
        Optional<Genesis> genesis = StateFiles.readText(network.genesis()).map(Genesis::parse);
        if (genesis.filter(known -> FirstRuleSet.isToBeCorrected(wanted.getSpec(), network.status(), known))
                .isPresent()) {
            return true;
        }
        Optional<String> contradiction = genesis.flatMap(known -> ChainSettings.contradiction(chain, known));
        if (contradiction.isPresent()) {
            throw CommandException.badInput(contradiction.get());
        }
        return false;
    }

    /** Writes the genesis again for the same keys, and forgets the start that failed. The network must be down. */
    public void rewriteGenesis(TimeNetwork wanted, PortBlock ports) throws IOException {
        network.nodes().forEach(NodeFolder::retire);
        TimeNetwork refused = new TimeNetwork();
        refused.setMetadata(wanted.getMetadata());
        refused.setSpec(wanted.getSpec());
        refused.setStatus(network.status());
        StateFiles.writeText(network.genesis(), genesis(refused, new NodeProvisioner(network, ports).prepare(wanted)));
        StateFiles.delete(network.statusFile());
    }

    /** Claims the first port block that no other network has reserved or uses. */
    public PortClaim claimPorts(TimeNetwork wanted) {
        int masternodes = Masternodes.of(wanted.getSpec()).size();
        TreeSet<Integer> taken =
                Networks.of(context).all().stream()
                        .flatMap(NetworkFiles::portBases)
                        .collect(Collectors.toCollection(TreeSet::new));
        return PortClaim.first(PortBlock.candidates(taken, masternodes), masternodes);
    }

    private static Stream<Integer> portBases(NetworkFolder other) {
        int slots = other.nodes().stream().mapToInt(node -> node.slot() + 1).max().orElse(0);
        return StateFiles.read(other.ports(), PortBlock.class).stream().flatMap(ports -> ports.bases(slots).boxed());
    }

    /**
     * Updates an existing network's files, and checks that the ports of stopped masternodes are free.
     *
     * @param portBase a new first port, which applies only while the network is down
     */
    public void update(TimeNetwork wanted, Optional<Integer> portBase) throws IOException {
        new LocalHistory(network).requireSource(wanted.getSpec());
        PortBlock known =
                StateFiles.read(network.ports(), PortBlock.class)
                        .orElseThrow(() -> CommandException.failed(network.ports() + " is missing"));
        PortBlock ports = portBase.map(PortBlock::new).orElse(known);
        if (!ports.equals(known) && isRunning()) {
            context.terminal()
                    .printErr(
                            "network %s runs and keeps its ports from %d; take it down to move it"
                                    .formatted(network.name(), known.base()));
            ports = known;
        }
        PlaceholderAddress.warning(wanted.getSpec())
                .ifPresent(warning -> context.terminal().printErr(warning.message()));
        requireFree(ports);
        StateFiles.write(network.ports(), ports);
        new NodeProvisioner(network, ports).prepare(wanted);
        // Check again, now that new masternodes have their slots.
        requireFree(ports);
    }

    private boolean isRunning() {
        return new SupervisorProcess(network).running().isPresent()
                || network.nodes().stream().anyMatch(node -> node.running().isPresent());
    }

    private void requireFree(PortBlock ports) {
        PortBlock.requireFree(
                network.nodes().stream()
                        .filter(node -> node.running().isEmpty())
                        .map(NodeFolder::slot)
                        .flatMap(slot -> Stream.of(ports.rpc(slot), ports.p2p(slot)))
                        .toList());
    }
}
