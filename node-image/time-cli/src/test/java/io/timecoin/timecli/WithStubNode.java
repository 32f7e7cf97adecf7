package io.timecoin.timecli;

import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.wallet.CheapWallets;
import io.timecoin.wallet.Mnemonic;
import io.timecoin.wallet.Wallet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** Fixture: {@code time-cli} with a stub node and no wallet yet. */
abstract class WithStubNode {
    static final String LEGACY_ADDRESS = "TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm";
    static final Genesis GENESIS =
            new Genesis(
                    "test",
                    NetworkType.TESTNET,
                    2,
                    1_764_547_200,
                    AdmissionRule.CLOSED,
                    RuleSet.NEWEST,
                    Stream.of(1, 2, 3).map(WithStubNode::member).toList(),
                    List.of());

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    final Path folder;
    final StubNode node;
    final CliContext context;

    WithStubNode(Path folder) throws IOException {
        this.folder = folder;
        this.node = new StubNode();
        this.context =
                new CliContext(
                        new Directories(folder.resolve("state"), folder.resolve("data")),
                        Path.of("java"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        new Terminal(stream(out), stream(err), false));
        Files.writeString(folder.resolve("cookie"), StubNode.SECRET + "\n");
        Files.writeString(folder.resolve("passphrase"), "correct horse\n");
        Files.writeString(folder.resolve("wrong"), "correct horsf\n");
        Files.writeString(folder.resolve("genesis.json"), GENESIS.toJson());
        node.answer("getgenesis", "{\"hash\":\"%s\",\"settings\":%s}".formatted(GENESIS.hash(), GENESIS.toJson()));
    }

    @AfterEach
    void close() {
        node.close();
    }

    /** Writes a wallet file that opens quickly. */
    Wallet createWallet() throws IOException {
        Wallet wallet = Wallet.create(GENESIS.type(), GENESIS.hash(), Mnemonic.generate());
        CheapWallets.create(folder.resolve("wallet"), wallet, "correct horse");
        return wallet;
    }

    int wallet(String... arguments) {
        List<String> all = new ArrayList<>(List.of("wallet"));
        all.addAll(List.of(arguments));
        all.addAll(List.of("-w", file("wallet"), "--passphrase-file", file("passphrase")));
        return TimeCli.run(context, all.toArray(String[]::new));
    }

    int run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--rpc-url", node.url(), "--rpc-cookie", file("cookie")));
        return TimeCli.run(context, all.toArray(String[]::new));
    }

    String file(String name) {
        return folder.resolve(name).toString();
    }

    void forgetOutput() {
        out.reset();
        err.reset();
    }

    String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    private static PrintStream stream(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }

    private static Member member(int seed) {
        byte[] bytes = new byte[Ed25519.SEED_LENGTH];
        bytes[0] = (byte) seed;
        return new Member(
                new Ed25519().signer(Bytes.of(bytes)).publicKey(), MasternodeTier.FREE, LEGACY_ADDRESS, "free-" + seed);
    }
}
