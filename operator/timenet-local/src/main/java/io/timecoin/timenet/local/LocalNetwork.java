package io.timecoin.timenet.local;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.cli.PrintedCommand;
import io.timecoin.cli.Table;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.LocalNodes;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.ProcessRecord;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.cli.context.StateLock;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.Masternodes;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.platform.SharedChain;
import io.timecoin.operator.rollout.forecast.ChangePlan;
import io.timecoin.operator.rollout.forecast.Forecast;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.operator.rollout.reconcile.Hibernation;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.local.process.LogFile;
import io.timecoin.timenet.local.process.NodeFailure;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.local.process.PreflightProcesses;
import io.timecoin.timenet.local.process.SupervisorProcess;
import io.timecoin.timenet.local.state.DataDeletion;
import io.timecoin.timenet.local.state.DesiredState;
import io.timecoin.timenet.local.state.JoinedGenesis;
import io.timecoin.timenet.local.state.KeyBackup;
import io.timecoin.timenet.local.state.NetworkFiles;
import io.timecoin.timenet.local.supervisor.LocalDriver;
import io.timecoin.timenet.output.StatusLines;
import io.timecoin.timenet.platform.Faults;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.platform.NetworkAccess;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.RunningNodes;
import io.timecoin.timenet.report.ReportSource;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The client of a local network, backed by its state folder and its processes. */
public record LocalNetwork(CliContext context, NetworkFolder folder) implements NetworkClient {
    /** A masternode responds within seconds of starting, even on a busy machine. */
    private static final Duration START_LIMIT = Duration.ofSeconds(30);

    /** An idle supervisor reconciles within a second of being woken, or 27 s if 100 masternodes are silent. */
    private static final Duration WAKE_LIMIT = Duration.ofSeconds(30);

    @Override
    public String name() {
        return folder.name();
    }

    @Override
    public String location() {
        return folder.path().toString();
    }

    @Override
    public TimeNetwork desired() {
        return folder.desired().orElseThrow(() -> CommandException.notFound("network " + name() + " was removed"));
    }

    /** Wakes an idle supervisor first, so that the health was just measured. */
    @Override
    public TimeNetworkStatus status() {
        Instant asked = context.clock().instant();
        if (Files.exists(folder.idleMarker())) {
            StateFiles.delete(folder.idleMarker());
            Poller.until(
                    folder.isDiskFull() ? StaleStatus.MAX_AGE_ON_FULL_DISK : WAKE_LIMIT,
                    () -> isObservedSince(asked) || !isSupervised());
        }
        return folder.status();
    }

    @Override
    public String displayState() {
        String stored = NetworkClient.super.displayState();
        return staleStatus().map(StaleStatus::displayState).orElse(stored);
    }

    @Override
    public TimeNetworkStatus effectiveStatus() {
        TimeNetworkStatus stored = NetworkClient.super.effectiveStatus();
        return staleStatus().map(stale -> StatusLines.unobserved(stored, stale.message())).orElse(stored);
    }

    /** A supervisor that has just started needs a moment to replace the status of its predecessor. */
    @Override
    public Optional<String> staleReason() {
        Instant started = Instant.ofEpochMilli(folder.supervisorProcess().toFile().lastModified());
        boolean isStarting = context.clock().instant().isBefore(started.plus(StaleStatus.MAX_AGE));
        return staleStatus().filter(_ -> folder.isDiskFull() || !isStarting).map(StaleStatus::message);
    }

    /** Call this after {@link #status}, which wakes an idle supervisor. */
    private Optional<StaleStatus> staleStatus() {
        return StaleStatus.of(folder, folder.isDiskFull(), context.clock().instant()).filter(_ -> isSupervised());
    }

    @Override
    public boolean isObservedSince(Instant time) {
        return folder.lastReconciledAt().filter(look -> look.isAfter(time)).isPresent();
    }

    @Override
    public List<String> events() {
        return folder.readEvents();
    }

    @Override
    public Optional<String> unmanagedReason() {
        if (isSupervised()) {
            return Optional.empty();
        }
        return Optional.of(
                started() == 0
                        ? "network %s is down; timenet up%s brings it up".formatted(name(), arguments())
                        : "network %s has no supervisor and is not being managed; timenet up%s starts one, its log is %s"
                                .formatted(name(), arguments(), folder.supervisorLog()));
    }

    private boolean isSupervised() {
        return new SupervisorProcess(folder).running().isPresent();
    }

    @Override
    public long started() {
        return folder.nodes().stream().filter(node -> node.running().isPresent()).count();
    }

    @Override
    public long masternodes() {
        return folder.nodes().size();
    }

    @Override
    public List<String> stoppedNodes() {
        return folder.nodes().stream().filter(NodeFolder::stopped).map(NodeFolder::name).toList();
    }

    /** Polls every node instead of using the supervisor's stored status. */
    @Override
    public Table table() {
        PortBlock ports = ports();
        try (LocalDriver driver = platform()) {
            return new MasternodeTable(
                            driver.observe(desired()),
                            isSupervised(),
                            node -> "http://127.0.0.1:" + ports.rpc(folder.node(node).slot()))
                    .table();
        }
    }

    LocalDriver platform() {
        NodeProcesses processes = new NodeProcesses(folder, ImageStore.of(context), context.java());
        return new LocalDriver(folder, processes, ports(), context.clock());
    }

    @Override
    public ChangePlan forecast(TimeNetwork wanted) {
        boolean resumes = started() == 0 && !isSupervised() && status().stable() != null;
        try (LocalDriver driver = platform()) {
            return Forecast.of(
                    JoinedGenesis.resolve(folder, wanted),
                    driver.observe(wanted),
                    status(),
                    context.clock().instant(),
                    resumes);
        }
    }

    @Override
    public String arguments() {
        return " -n " + name();
    }

    @Override
    public String hint() {
        String console = ServedConsole.address(folder).map(address -> "in a browser: " + address + "\n").orElse("");
        return console
                + "inspect with: timenet status --watch, timenet logs NODE -f, curl <RPC>/consensus_info,"
                + " <RPC>/status, <RPC>/metrics";
    }

    @Override
    public NetworkAccess access() {
        return LocalAccess.of(this);
    }

    @Override
    public void require(ImageReference image) {
        new ImageSource(context).require(image);
    }

    @Override
    public void requireObtainable(ImageReference image) {
        Optional<CommandException> refusal = new ImageSource(context).unavailability(image);
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    @Override
    public boolean lacks(ImageReference image) {
        return ImageStore.of(context).find(image).isEmpty();
    }

    @Override
    public void setPaused(boolean paused) throws IOException {
        change(known -> new ManifestLoader().withPaused(known, paused));
    }

    @Override
    public TimeNetwork change(UnaryOperator<TimeNetwork> edit) throws IOException {
        try (StateLock _ = folder.acquireCommandLock()) {
            if (!isSupervised()) {
                throw CommandException.notFound("network " + name() + " is down; timenet up brings it up");
            }
            new SupervisorProcess(folder).ensure(context);
            TimeNetwork wanted = edit.apply(desired());
            if (Masternodes.of(wanted.getSpec()).stream()
                    .anyMatch(masternode -> folder.node(masternode.name()).isRetired())) {
                // A new masternode needs its key and ports before the supervisor sees it.
                new NetworkFiles(context, folder).update(wanted, Optional.empty());
            }
            new DesiredState(context, folder).store(wanted);
            return wanted;
        }
    }

    @Override
    public void annotate(String key, String value) throws IOException {
        change(known -> new ManifestLoader().withAnnotation(known, key, value));
    }

    @Override
    public void showLog(String masternode, boolean follow, OptionalInt tail) throws IOException, InterruptedException {
        NodeFolder node = masternode(masternode);
        Path log = node.currentLog();
        if (!Files.exists(log)) {
            throw CommandException.notFound(
                    node.process().isEmpty()
                            ? masternode + " has no log yet: it was never started"
                            : "%s was moved or deleted; %s begins a new one at its next start"
                                    .formatted(node.log(), masternode));
        }
        new LogFile(node::currentLog, context.terminal().out()).show(follow, tail);
    }

    @Override
    public ReportSource reportSource() {
        return new LocalReportSource(this);
    }

    /** Returns the folder of the named masternode, which must exist. */
    public NodeFolder masternode(String wanted) {
        return folder.nodes().stream()
                .filter(node -> node.name().equals(wanted))
                .findFirst()
                .orElseThrow(() ->
                        CommandException.notFound(
                                "network "
                                        + name()
                                        + " has no masternode \""
                                        + wanted
                                        + "\"; it has "
                                        + folder.nodes().stream()
                                                .map(NodeFolder::name)
                                                .collect(Collectors.joining(", "))));
    }

    /**
     * Starts a stopped masternode.
     *
     * @return whether it responds yet
     * @throws CommandException if it cannot start
     */
    public boolean start(String masternode) {
        if (!isSupervised()) {
            throw CommandException.notFound(
                    "network %s is down; timenet up brings it up, %s included".formatted(name(), masternode));
        }
        if (Hibernation.isHibernated(status(), masternode)) {
            throw CommandException.failed(
                    "%s is hibernated: remove it from spec.hibernate, or set spec.hibernated to false, then run timenet up FILE"
                            .formatted(masternode));
        }
        NodeFolder node = masternode(masternode);
        int slot = node.slot();
        if (node.running().isEmpty()) {
            PortBlock.requireFree(List.of(ports().rpc(slot), ports().p2p(slot)));
        }
        Optional<String> before = node.process().map(ProcessRecord::instance);
        node.setStopped(false);
        try (NodeClient client = new NodeClient(context.clock())) {
            BooleanSupplier answers = () -> client.health(ports().rpcUri(slot), "") instanceof Health.Answered;
            Poller.until(START_LIMIT, () -> hasExited(node, before) || answers.getAsBoolean());
            if (hasExited(node, before)) {
                throw CommandException.failed(
                        "%s exited again: %s; it is restarted until you run timenet stop %s"
                                .formatted(masternode, NodeFailure.of(node), masternode));
            }
            return answers.getAsBoolean();
        }
    }

    /** Whether the process started after {@code before} has exited. */
    private static boolean hasExited(NodeFolder node, Optional<String> before) {
        return node.process()
                .filter(process -> !Optional.of(process.instance()).equals(before))
                .filter(process -> process.crashes() > 0 || node.running().isEmpty())
                .isPresent();
    }

    /** Returns the ports of the masternodes and the console. */
    public PortBlock ports() {
        return StateFiles.read(folder.ports(), PortBlock.class).orElse(new PortBlock(PortBlock.FIRST_BASE));
    }

    @Override
    public RunningNodes nodes() {
        LocalNodes nodes = new LocalNodes(context);
        return () -> nodes.running(folder.path()).stream().map(nodes::access).toList();
    }

    @Override
    public Faults faults() {
        return new LocalFaults(this);
    }

    @Override
    public Funds funds() {
        return new LocalFunds(context, folder);
    }

    @Override
    public String shutDown(boolean data) {
        Optional<Path> keys = Optional.empty();
        try (StateLock _ = folder.acquireCommandLock();
                StateLock _ = new SupervisorProcess(folder).replace()) {
            PreflightProcesses.removeAll(folder);
            stopNodes(folder.allNodes());
            if (data) {
                keys = isShared() ? KeyBackup.save(context, folder) : keys;
                DataDeletion.delete(folder.path(), folder.allNodes());
            }
        }
        keys.map(kept ->
                        "keys that may own coins are kept in %s; time-cli wallet import %s adds them to a wallet"
                                .formatted(kept, PrintedCommand.quote(kept.toString())))
                .ifPresent(context.terminal()::printErr);
        return data ? name() + " is down and removed" : name() + " is down; timenet up brings it up again";
    }

    private boolean isShared() {
        try {
            return new SharedChain(desired().getSpec(), Optional.ofNullable(status().chain())).isShared();
        } catch (CommandException damaged) {
            // The keys are kept, because they may own coins.
            return true;
        }
    }

    /** Signals all nodes before waiting for any, so that they stop in parallel. */
    void stopNodes(List<NodeFolder> nodes) {
        Instant now = context.clock().instant();
        nodes.stream().filter(node -> node.running().isEmpty()).forEach(node -> NodeProcesses.adopt(node, 0));
        nodes.forEach(node -> NodeProcesses.terminateNow(node, now));
        for (NodeFolder node : nodes) {
            if (!NodeProcesses.stopAndWait(node, now)) {
                throw CommandException.failed(node.name() + " is still running after SIGKILL; nothing was removed");
            }
        }
    }
}
