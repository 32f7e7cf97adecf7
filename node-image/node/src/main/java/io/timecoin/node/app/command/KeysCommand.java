package io.timecoin.node.app.command;

import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.ConfigReader;
import io.timecoin.node.app.config.KeyFile;
import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code time-node keys}: generates masternode keys and prints their public identity. */
@Command(
        name = "keys",
        description = "Generate and show masternode keys (Ed25519, PKCS#8 in PEM).",
        mixinStandardHelpOptions = true,
        subcommands = {KeysCommand.Generate.class, KeysCommand.Show.class})
public final class KeysCommand {
    /** The options and the output that both subcommands share. */
    abstract static class KeyFileCommand implements Callable<Integer> {
        @Parameters(paramLabel = "FILE", description = "The key file.")
        private Path file = Path.of("key.pem");

        @Option(
                names = "--network",
                paramLabel = "NETWORK",
                description = "Testnet or Mainnet, which sets the address prefix (default: Testnet).")
        private String network = NodeConfig.nameOf(NetworkType.TESTNET);

        @Spec private CommandSpec spec = CommandSpec.create();

        abstract Bytes seed(Path file) throws ConfigException;

        @Override
        public Integer call() throws ConfigException {
            NetworkType type = networkType();
            PublicKey key = new Ed25519().signer(seed(file)).publicKey();
            PrintWriter out = spec.commandLine().getOut();
            out.println("publicKey: " + key);
            out.println("nodeId: " + NodeId.of(key));
            out.println("address: " + Address.of(key, type));
            return NodeExitCode.STOPPED;
        }

        private NetworkType networkType() throws ConfigException {
            try {
                return ConfigReader.network(network);
            } catch (IllegalArgumentException e) {
                throw new ConfigException("--network: " + e.getMessage());
            }
        }
    }

    @Command(
            name = "generate",
            description = "Write a new private key to FILE, readable by its owner only.",
            mixinStandardHelpOptions = true)
    static final class Generate extends KeyFileCommand {
        @Override
        Bytes seed(Path file) throws ConfigException {
            Bytes seed = KeyFile.generate(file);
            KeyFile.markUnused(file, seed);
            return seed;
        }
    }

    @Command(
            name = "show",
            description = "Print public key, node id and address of the key in FILE.",
            mixinStandardHelpOptions = true)
    static final class Show extends KeyFileCommand {
        @Override
        Bytes seed(Path file) throws ConfigException {
            return KeyFile.read(file);
        }
    }
}
