package io.timecoin.timecli.option;

import io.timecoin.api.Call;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.InputFile;
import io.timecoin.cli.RpcInput;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.LocalNodes;
import io.timecoin.wallet.Wallet;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Defines the options that select a node and its credentials. */
public final class NodeOptions {
    private static final String URL_VARIABLE = "TIME_RPC_URL";

    @Option(
            names = {"-n", "--network"},
            paramLabel = "NAME",
            description = "The local network to connect to. Default: the wallet's, or the only running one.")
    private Optional<String> network = Optional.empty();

    @Option(
            names = "--rpc-url",
            paramLabel = "URL",
            description =
                    "The node's RPC URL. Default: "
                            + URL_VARIABLE
                            + ", a masternode of the local network, or http://127.0.0.1:24101.")
    private Optional<String> url = Optional.empty();

    @Option(
            names = "--rpc-cookie",
            paramLabel = "FILE",
            defaultValue = "${env:TIME_RPC_COOKIE}",
            description =
                    "The node's cookie or token file. Default: TIME_RPC_COOKIE, or found "
                            + "automatically for a local network.")
    private Optional<Path> cookie = Optional.empty();

    @Option(
            names = "--rpc-ca",
            paramLabel = "FILE",
            defaultValue = "${env:TIME_RPC_CA}",
            description =
                    "PEM certificates of the CAs to trust for an https URL. Default: those of the JDK; also TIME_RPC_CA.")
    private Optional<Path> ca = Optional.empty();

    /** Creates a client for the selected node. It stays with that node, because some calls act on the node itself. */
    public RpcClient client(CliContext context) throws InterruptedException {
        LocalNodes nodes = new LocalNodes(context);
        URI chosen = AnsweringNode.of(named(nodes).orElseGet(nodes::only));
        return client(nodes, chosen, () -> List.of(chosen));
    }

    /** Sends one call to the selected node. */
    public <T> T call(CliContext context, Call<T> call) throws RpcException, InterruptedException {
        try (RpcClient client = client(context)) {
            return client.call(call);
        }
    }

    /**
     * Creates a client for the selected node, which defaults to a local node of the wallet's chain. If a local node
     * fails, the client moves to another of its network; every call of a wallet may be repeated.
     */
    public RpcClient client(CliContext context, Wallet wallet) throws InterruptedException {
        LocalNodes nodes = new LocalNodes(context);
        Supplier<Optional<List<URI>>> candidates = () -> named(nodes).or(() -> nodes.of(wallet.chainId()));
        URI chosen = AnsweringNode.of(candidates.get().orElseGet(nodes::only));
        return client(nodes, chosen, () -> candidates.get().orElse(List.of(chosen)));
    }

    private RpcClient client(LocalNodes nodes, URI first, Supplier<List<URI>> candidates) {
        return new RpcClient(
                access(nodes, first),
                (failed, failure) -> {
                    try {
                        if (failure.reason().equals(RpcException.UNAUTHORIZED)) {
                            // A restart replaces the cookie. A pipe cannot be read again.
                            return cookie.filter(file -> !Files.isRegularFile(file)).isPresent()
                                    ? Optional.empty()
                                    : Optional.of(access(nodes, failed.uri()));
                        }
                        List<URI> others = candidates.get().stream().filter(uri -> !uri.equals(failed.uri())).toList();
                        return others.isEmpty()
                                ? Optional.empty()
                                : Optional.of(access(nodes, AnsweringNode.of(others)));
                    } catch (CommandException noNodeOrCookie) {
                        // The caller gets the first failure, and knows whether a payment is under way.
                        return Optional.empty();
                    }
                });
    }

    private NodeAccess access(LocalNodes nodes, URI uri) {
        Optional<Path> file = cookie.or(() -> hasPassword(uri) ? Optional.empty() : nodes.cookie(uri));
        NodeAccess access = new NodeAccess(uri, file.map(NodeOptions::read));
        return ca.map(authorities -> trusting(access, authorities)).orElse(access);
    }

    private static boolean hasPassword(URI uri) {
        return uri.getUserInfo() != null && uri.getUserInfo().contains(":");
    }

    private static NodeAccess trusting(NodeAccess access, Path ca) {
        try {
            return access.trusting(ca);
        } catch (NoSuchFileException e) {
            throw CommandException.badInput("--rpc-ca: there is no file " + ca);
        } catch (IOException e) {
            throw CommandException.badInput("--rpc-ca: cannot use " + ca + ": " + e.getMessage());
        }
    }

    private Optional<List<URI>> named(LocalNodes nodes) {
        if (network.isPresent() && url.isPresent()) {
            throw CommandException.badInput("-n and --rpc-url both choose a node; give one of them");
        }
        return network.map(nodes::of)
                .or(() ->
                        url.or(() -> Optional.ofNullable(System.getenv(URL_VARIABLE)))
                                .filter(text -> !text.isEmpty())
                                .map(text -> List.of(RpcInput.url(text))));
    }

    private static String read(Path file) {
        InputFile.refuseSecretInPlaceOf(file, "token");
        if (Files.notExists(file)) {
            throw CommandException.notFound(
                    "there is no cookie " + file + ": is the node running? It writes rpc.cookie into its data folder");
        }
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw CommandException.failed("the cookie " + file + " cannot be read");
        }
        return RpcInput.token(file);
    }
}
