package io.timecoin.timenet.command.option;

import io.timecoin.api.NodeAccess;
import io.timecoin.api.text.Secrets;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.InputFile;
import io.timecoin.cli.RpcInput;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.load.RemoteFunds;
import io.timecoin.wallet.OwnedKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select a network by RPC URL, and a funded key on it. */
public final class RemoteOption {
    @Option(
            names = "--rpc-url",
            paramLabel = "URL",
            description = "A node or an RPC Service of any network, in place of -n and --on. Needs --key.")
    private Optional<String> url = Optional.empty();

    @Option(names = "--rpc-cookie", paramLabel = "FILE", description = "A file with the token or cookie for --rpc-url.")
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
            throw CommandException.badInput("give both --rpc-url and --key, or neither and no --rpc-cookie");
        }
        return Optional.of(new RemoteFunds(access(url.get(), token), parse(key.get())));
    }

    /** Returns access to a node. Fails if the URL is not HTTP(S) or the token file is unusable. */
    public static NodeAccess access(String url, Optional<Path> token) {
        return new NodeAccess(RpcInput.url(url), token.map(file -> RpcInput.token(existing(file, "token"))));
    }

    private static OwnedKey parse(Path file) {
        try {
            return OwnedKey.of(MasternodeKey.parse(InputFile.text(existing(file, "key"))).seed());
        } catch (IllegalArgumentException e) {
            throw CommandException.badInput("--key: " + file + " holds no Ed25519 private key: " + e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path existing(Path file, String what) {
        if (!Files.exists(file)) {
            throw CommandException.badInput(
                    Secrets.isInPlaceOf(file) ? Secrets.noSuchFile(what) : "there is no file " + file);
        }
        return file;
    }
}
