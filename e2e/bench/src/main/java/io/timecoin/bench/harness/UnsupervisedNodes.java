package io.timecoin.bench.harness;

import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.timenet.image.StartupCache;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs node processes without a supervisor. Closing it stops them. */
public final class UnsupervisedNodes implements AutoCloseable {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private final CliContext context;

    private final Path folder;
    private final PortBlock ports;
    private final List<Process> processes = new ArrayList<>();

    /**
     * Creates an empty group of nodes.
     *
     * @param folder holds {@code genesis.json} and a key {@code NAME.pem} per node; receives each node's data and log
     */
    public UnsupervisedNodes(CliContext context, Path folder, PortBlock ports) {
        this.context = context;
        this.folder = folder;
        this.ports = ports;
    }

    /**
     * Starts a node.
     *
     * @param slot its place in the port block
     * @param peers the slots of the peers that it dials
     */
    public Process start(NodeVariant variant, String name, int slot, List<Integer> peers) throws IOException {
        configure(name, slot, peers);
        Process process = command(variant, name, "run").redirectOutput(log(name).toFile()).start();
        processes.add(process);
        return process;
    }

    /** Writes a node's configuration; see {@link #start}. */
    public void configure(String name, int slot, List<Integer> peers) {
        StateFiles.writeText(
                configuration(name),
                """
                name: %s
                network: Testnet
                dataDir: %s
                genesisFile: %s
                keyFile: %s
                p2p: {listen: "127.0.0.1:%d"}
                rpc: {listen: "127.0.0.1:%d"}
                peers: %s
                """
                        .formatted(
                                name,
                                folder.resolve(name),
                                folder.resolve("genesis.json"),
                                key(name),
                                ports.p2p(slot),
                                ports.rpc(slot),
                                peers.stream().map(ports::p2p).map("{address: \"127.0.0.1:%d\"}"::formatted).toList()));
    }

    /** Prepares a {@code time-node} command of a configured node, whose output is added to the node's log. */
    public ProcessBuilder command(NodeVariant variant, String name, String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of("--config", configuration(name).toString()));
        ProcessBuilder builder =
                new ProcessBuilder(variant.image().command(context.java(), arguments))
                        .directory(folder.toFile())
                        .redirectInput(new File("/dev/null"))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log(name).toFile()));
        builder.environment().putAll(variant.image().environment());
        builder.environment().putAll(variant.environment());
        StartupCache.yieldToUserOptions(builder);
        return builder;
    }

    private Path configuration(String name) {
        return folder.resolve(name + ".yaml");
    }

    /** Returns the path of a node's RPC cookie. */
    public Path cookie(String name) {
        return folder.resolve(name).resolve("rpc.cookie");
    }

    /** Returns the path of a node's key file. */
    Path key(String name) {
        return folder.resolve(name + ".pem");
    }

    /** Returns the path of a node's log file. */
    Path log(String name) {
        return folder.resolve(name + ".log");
    }

    @Override
    public void close() {
        Subprocess.stop(processes.stream().map(Process::toHandle).toList(), STOP_TIMEOUT);
    }
}
