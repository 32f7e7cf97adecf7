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

/** Finds the RPC URLs and cookies of the nodes that {@code timenet} runs on this machine. */
public record LocalNodes(CliContext context) {
    private static final URI DEFAULT_URI = URI.create("http://127.0.0.1:24101");

    /** The cookie file of a node that runs in a container. */
    private static final Path CONTAINER_COOKIE = Path.of("/var/lib/time/rpc.cookie");

    private record LocalNode(NodeFolder folder, int port) {
        boolean isRunning() {
            return folder.running().isPresent();
        }

        URI uri() {
            return URI.create("http://127.0.0.1:" + port);
        }
    }

    /** Returns the URL of a running node of the named network. */
    public URI of(String name) {
        NetworkFolder network = context.networks().existing(Optional.of(name));
        return running(network).stream()
                .findFirst()
                .orElseThrow(() ->
                        CommandException.notFound(
                                "no masternode of " + name + " runs; timenet up brings it up"));
    }

    /** Returns the URL of a running node of this chain; empty if no local network has that chain. */
    public Optional<URI> of(Hash chainId) {
        return context.networks().all().stream()
                .filter(network -> hasChainId(chainId, network))
                .findFirst()
                .map(network -> of(network.name()));
    }

    private static boolean hasChainId(Hash chainId, NetworkFolder network) {
        return StateFiles.readText(network.genesis())
                .filter(genesis -> Genesis.parse(genesis).hash().equals(chainId))
                .isPresent();
    }

    /**
     * Returns the URL of a node of the only running network, or the default URL if none runs.
     *
     * @throws CommandException if several networks run
     */
    public URI only() {
        List<NetworkFolder> networks =
                context.networks().all().stream()
                        .filter(network -> !running(network).isEmpty())
                        .toList();
        if (networks.size() > 1) {
            throw CommandException.badInput(
                    "several networks run on this machine; choose one: "
                            + networks.stream()
                                    .map(network -> "-n " + network.name())
                                    .collect(Collectors.joining(", ")));
        }
        return networks.isEmpty() ? DEFAULT_URI : running(networks.getFirst()).getFirst();
    }

    /** Returns the URLs of a network's running nodes. */
    public List<URI> running(NetworkFolder network) {
        return nodes(List.of(network)).filter(LocalNode::isRunning).map(LocalNode::uri).toList();
    }

    /** Returns a local node's URL with its cookie; a node that has left the network has none. */
    public NodeAccess access(URI uri) {
        return new NodeAccess(uri, cookie(uri).flatMap(StateFiles::readText).map(String::strip));
    }

    /** Returns the cookie file of the local node at this URL, or else the container's cookie file, if readable. */
    public Optional<Path> cookie(URI uri) {
        return nodes(context.networks().all())
                .filter(node -> isLoopback(uri) && node.port() == uri.getPort())
                .map(node -> node.folder().cookie())
                .findFirst()
                .or(() -> Optional.of(CONTAINER_COOKIE).filter(Files::isReadable));
    }

    private static boolean isLoopback(URI uri) {
        return List.of("127.0.0.1", "localhost", "[::1]").contains(uri.getHost());
    }

    private static Stream<LocalNode> nodes(List<NetworkFolder> networks) {
        return networks.stream()
                .flatMap(network ->
                        StateFiles.read(network.ports(), PortBlock.class).stream()
                                .flatMap(ports -> nodes(network, ports)));
    }

    private static Stream<LocalNode> nodes(NetworkFolder network, PortBlock ports) {
        return network.nodes().stream()
                .flatMap(node ->
                        node.assignment().stream()
                                .map(Assignment::slot)
                                .map(slot -> new LocalNode(node, ports.rpc(slot))));
    }
}
