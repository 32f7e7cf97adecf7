package io.timecoin.timenet.command.option;

import io.timecoin.api.NodeAccess;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.load.RemoteFunds;
import io.timecoin.wallet.OwnedKey;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select a network by RPC URL, and a funded key on it. */
public final class RemoteOption {
    @Option(
            names = "--rpc-url",
            paramLabel = "URL",
            description =
                    "A node or an RPC Service of any network, in place of -n and --on. Needs --key.")
    private Optional<URI> url = Optional.empty();

    @Option(
            names = "--rpc-cookie",
            paramLabel = "FILE",
            description = "A file with the token or cookie for --rpc-url.")
    private Optional<Path> token = Optional.empty();

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description =
                    "The private key (PEM) that pays with --rpc-url. The load moves its coins to throwaway keys: they are lost.")
    private Optional<Path> key = Optional.empty();

    /**
     * Returns the funds that the options select, or empty if none is given.
     *
     * @throws CommandException if the options are incomplete or a file is unusable
     */
    public Optional<Funds> funds() {
        if (url.isEmpty() && token.isEmpty() && key.isEmpty()) {
            return Optional.empty();
        }
        if (url.isEmpty() || key.isEmpty()) {
            throw CommandException.badInput(
                    "give both --rpc-url and --key, or neither and no --rpc-cookie");
        }
        return Optional.of(new RemoteFunds(access(url.get(), token), parse(key.get())));
    }

    /** Returns access to a node. Fails if the URL is not HTTP(S) or the token file is missing. */
    public static NodeAccess access(URI uri, Optional<Path> token) {
        if (uri.getHost() == null
                || !("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
            throw CommandException.badInput(
                    "--rpc-url: \""
                            + uri
                            + "\" is not the URL of a node, such as http://127.0.0.1:24101");
        }
        return new NodeAccess(uri, token.map(RemoteOption::read));
    }

    private static OwnedKey parse(Path file) {
        try {
            return OwnedKey.of(MasternodeKey.parse(read(file)).seed());
        } catch (IllegalArgumentException e) {
            throw CommandException.badInput(
                    "--key: " + file + " holds no Ed25519 private key: " + e.getMessage());
        }
    }

    private static String read(Path file) {
        return StateFiles.readText(file)
                .orElseThrow(() -> CommandException.badInput("there is no file " + file))
                .strip();
    }
}
