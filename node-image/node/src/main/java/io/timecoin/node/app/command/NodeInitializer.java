package io.timecoin.node.app.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.timecoin.api.JoinLine;
import io.timecoin.api.file.Fsync;
import io.timecoin.api.file.UnusedKeyMark;
import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.KeyFile;
import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes the initial files of a new node.
 *
 * @param directory the configuration directory
 * @param data the data directory
 */
record NodeInitializer(Path directory, Path data) {
    private static final YAMLMapper YAML =
            new YAMLMapper(
                    YAMLFactory.builder()
                            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                            .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                            .build());

    /**
     * The settings that the user supplies.
     *
     * @param chain the chain to follow
     * @param peers the bootstrap peers
     * @param advertised the node's public address
     */
    record Answers(String name, Chain chain, List<PeerAddress> peers, Optional<PeerAddress> advertised) {
        Answers {
            peers = List.copyOf(peers);
        }
    }

    /** Identifies the chain to follow. */
    sealed interface Chain {
        NetworkType network();

        /** The full genesis is available locally. */
        record Known(Genesis genesis) implements Chain {
            @Override
            public NetworkType network() {
                return genesis.type();
            }
        }

        /** A join string names the genesis, which is fetched from peers. */
        record Joined(NetworkType network, JoinLine line) implements Chain {}
    }

    Path configuration() {
        return directory.resolve("node.yaml");
    }

    Path genesis() {
        return directory.resolve("genesis.json");
    }

    Path key() {
        return directory.resolve("key.pem");
    }

    /**
     * Ensures that no existing configuration is overwritten.
     *
     * @throws ConfigException if a configuration exists
     */
    void requireNoConfiguration() throws ConfigException {
        if (Files.exists(configuration())) {
            throw new ConfigException(
                    "%s: exists already; `time-node config check --config %s` validates it"
                            .formatted(configuration(), configuration()));
        }
    }

    /** Writes all files, the configuration last so that it marks a complete setup. An existing key is reused. */
    void write(Answers answers) throws IOException, ConfigException {
        Fsync.createDirectories(directory);
        boolean isGenerated = !Files.exists(key());
        Bytes seed = isGenerated ? KeyFile.generate(key()) : KeyFile.read(key());
        boolean isUnused =
                isGenerated || new UnusedKeyMark(key()).isValid(new Ed25519().signer(seed).publicKey().toHex());
        List<Path> written = new ArrayList<>(List.of(key()));
        if (answers.chain() instanceof Chain.Known(Genesis genesis)) {
            Fsync.file(Files.writeString(genesis(), genesis.toJson() + "\n"));
            written.add(genesis());
        }
        Path unfinished = directory.resolve("node.yaml.new");
        Files.writeString(unfinished, YAML.writeValueAsString(settings(answers)));
        Fsync.rename(unfinished, configuration());
        written.add(configuration());
        UserPrincipal owner = Files.getOwner(directory);
        for (Path file : written) {
            // This command runs as root, but the service runs as the directory's owner.
            if (!Files.getOwner(file).equals(owner)) {
                Files.setOwner(file, owner);
            }
        }
        if (isUnused) {
            // Written again, because a change of its owner would void it.
            KeyFile.markUnused(key(), seed);
        }
    }

    private ObjectNode settings(Answers answers) {
        ObjectNode settings = YAML.createObjectNode();
        Setting.NAME.putInto(settings, answers.name());
        Setting.NETWORK.putInto(settings, NodeConfig.nameOf(answers.chain().network()));
        Setting.DATA_DIR.putInto(settings, data().toString());
        switch (answers.chain()) {
            case Chain.Known _ -> Setting.GENESIS_FILE.putInto(settings, genesis().toAbsolutePath().toString());
            case Chain.Joined(_, JoinLine line) -> {
                Setting.putJoinInto(settings, line.genesisHash(), line.height(), line.hash());
                if (!line.recoveries().isEmpty()) {
                    Setting.RECOVERIES.putInto(settings, String.join(",", line.recoveries()));
                }
            }
        }
        Setting.KEY_FILE.putInto(settings, key().toAbsolutePath().toString());
        answers.advertised().ifPresent(address -> Setting.P2P_ADVERTISE.putInto(settings, address.toString()));
        if (!answers.peers().isEmpty()) {
            var peers = settings.putArray(Setting.PEERS.key());
            answers.peers().forEach(peer -> peers.addObject().put("address", peer.toString()));
        }
        return settings;
    }
}
