package io.timecoin.node.app.config;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.rpc.http.BearerToken;
import io.timecoin.node.store.error.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds the contents of the files that a configuration refers to, except the genesis.
 *
 * @param peers the initial peer list
 * @param peersFile the file to watch for changes to that list
 */
public record SetupFiles(
        Ed25519 signatures,
        Signer signer,
        List<ConfiguredPeer> peers,
        Optional<PeersFile> peersFile,
        Optional<BearerToken> rpcToken,
        RpcCredentials rpcCredentials) {
    public static SetupFiles read(NodeConfig config) throws ConfigException {
        return read(config, KeyFile.read(config.keyFile()));
    }

    public static SetupFiles read(NodeConfig config, Bytes privateKey) throws ConfigException {
        Ed25519 signatures = new Ed25519();
        Signer signer = signatures.signer(privateKey);
        Optional<PeersFile> peersFile =
                config.peers() instanceof NodeConfig.Peers.InFile(Path file)
                        ? Optional.of(new PeersFile(file))
                        : Optional.empty();
        List<ConfiguredPeer> peers =
                switch (config.peers()) {
                    case NodeConfig.Peers.Fixed(var entries) -> entries;
                    case NodeConfig.Peers.InFile _ -> peersFile.orElseThrow().peers().readIfChanged().orElse(List.of());
                };
        Optional<BearerToken> token = Optional.empty();
        if (config.rpc().tokenFile().isPresent()) {
            token = Optional.of(token(config.rpc().tokenFile().get()));
        }
        return new SetupFiles(signatures, signer, peers, peersFile, token, RpcCredentials.read(config.rpc()));
    }

    /** Returns the peers and tokens that are accepted, but cannot work as they were meant. */
    public List<String> warnings() {
        List<String> found = new ArrayList<>();
        for (int i = 0; i < peers.size(); i++) {
            String place = "peers[" + i + "].address: ";
            AddressSettings.mistake(peers.get(i).address()).ifPresent(mistake -> found.add(place + mistake));
        }
        String unusable =
                " has more than one line, or a character that is not printable ASCII, so clients cannot send it as a bearer token";
        if (!rpcToken.stream().allMatch(BearerToken::fitsHeader)) {
            found.add("rpc.tokenFile: the token" + unusable);
        }
        if (!rpcCredentials.clients().tokens().get().stream().allMatch(BearerToken::fitsHeader)) {
            found.add("rpc.clientTokenDir: a token" + unusable);
        }
        return List.copyOf(found);
    }

    private static BearerToken token(Path file) throws ConfigException {
        TextFile.refuseSecretInPlaceOf(file, "token");
        try {
            return BearerToken.read(file);
        } catch (IOException e) {
            throw new ConfigException(file + ": cannot be read: " + FileErrors.describe(e));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(file + ": " + e.getMessage());
        }
    }
}
