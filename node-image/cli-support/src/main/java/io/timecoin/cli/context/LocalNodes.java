package io.timecoin.cli.context;

import io.timecoin.api.NodeAccess;
import io.timecoin.cli.CommandException;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Hash;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the RPC URLs and cookies of the nodes that {@code timenet} runs on this machine.
 *
 * @param containerCookie the cookie file of a node that runs in the same container as this program
 */
public record LocalNodes(CliContext context, Path containerCookie) {
    /** The first node of the first network, which is asked if no local network runs. */
    public static final URI DEFAULT_URI = URI.create("http://127.0.0.1:24101");

    public LocalNodes(CliContext context) {
        this(context, Path.of("/var/lib/time/rpc.cookie"));
    }

    /** The one field of a node's assignment that its port depends on. */
    private record PortSlot(int slot) {}

    private record LocalNode(Path folder, int port) {
        boolean isRunning() {
            return StateFiles.readTransient(folder.resolve(StateLayout.PROCESS), ProcessRecord.class)
                    .flatMap(process -> Processes.find(process, folder))
                    .isPresent();
        }

        URI uri() {
            return URI.create("http://127.0.0.1:" + port);
        }
    }

    /** Returns the URLs of the running nodes of the named network: at least one. */
    public List<URI> of(String name) {
        NetworkSelector.checkName(name);
        String chosen = new NetworkSelector(networks(), "this machine").choose(Optional.of(name));
        List<URI> running = running(folderOf(chosen));
        if (running.isEmpty()) {
            throw CommandException.notFound("no masternode of " + name + " runs; timenet up brings it up");
        }
        return running;
    }

    /** Returns the URLs of the running nodes of this chain; empty if no local network has that chain. */
    public Optional<List<URI>> of(Hash chainId) {
        return networks().stream().filter(network -> hasChainId(chainId, network)).findFirst().map(this::of);
    }

    private boolean hasChainId(Hash chainId, String network) {
        return StateFiles.readText(folderOf(network).resolve(StateLayout.GENESIS))
                .filter(genesis -> Genesis.parse(genesis).hash().equals(chainId))
                .isPresent();
    }

    /**
     * Returns the URLs of the nodes of the only running network, or the default URL if none runs.
     *
     * @throws CommandException if several networks run
     */
    public List<URI> only() {
        List<String> networks = networks().stream().filter(network -> !running(folderOf(network)).isEmpty()).toList();
        if (networks.size() > 1) {
            throw CommandException.badInput(
                    "several networks run on this machine; choose one: "
                            + networks.stream().map(network -> "-n " + network).collect(Collectors.joining(", ")));
        }
        return networks.isEmpty() ? List.of(DEFAULT_URI) : of(networks.getFirst());
    }

    /** Whether a node of any local network runs. */
    public boolean isAnyRunning() {
        return networks().stream().anyMatch(network -> !running(folderOf(network)).isEmpty());
    }

    /** Returns the URLs of the running nodes of the network in this folder. */
    public List<URI> running(Path network) {
        return nodes(network).filter(LocalNode::isRunning).map(LocalNode::uri).toList();
    }

    /** Returns a local node's URL with its cookie; a node that has left the network has none. */
    public NodeAccess access(URI uri) {
        return new NodeAccess(uri, cookie(uri).flatMap(StateFiles::readText).map(String::strip));
    }

    /**
     * Returns the cookie file of the local node at this URL, or else the container's cookie file, if readable. Only a
     * loopback URL has one: any other host could use the cookie against the local node.
     */
    public Optional<Path> cookie(URI uri) {
        if (!isLoopback(uri)) {
            return Optional.empty();
        }
        return networks().stream()
                .flatMap(network -> nodes(folderOf(network)))
                .filter(node -> node.port() == uri.getPort())
                .map(node -> node.folder().resolve(StateLayout.COOKIE))
                .findFirst()
                .or(() -> Optional.of(containerCookie).filter(Files::isReadable));
    }

    private static boolean isLoopback(URI uri) {
        return List.of("127.0.0.1", "localhost", "[::1]").contains(uri.getHost());
    }

    private List<String> networks() {
        return StateFiles.names(context.directories().networks()).stream()
                .filter(network -> Files.exists(folderOf(network).resolve(StateLayout.MANIFEST)))
                .toList();
    }

    private Path folderOf(String network) {
        return context.directories().networks().resolve(network);
    }

    private static Stream<LocalNode> nodes(Path network) {
        return StateFiles.read(network.resolve(StateLayout.PORTS), PortBlock.class).stream()
                .flatMap(ports -> nodes(network.resolve(StateLayout.NODES), ports));
    }

    private static Stream<LocalNode> nodes(Path folder, PortBlock ports) {
        return StateFiles.entries(folder).stream()
                .flatMap(node ->
                        StateFiles.read(node.resolve(StateLayout.ASSIGNMENT), PortSlot.class).stream()
                                .map(assigned -> new LocalNode(node, ports.rpc(assigned.slot()))));
    }
}
