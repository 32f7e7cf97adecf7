package io.timecoin.timecli;

import io.timecoin.cli.FullDisk;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.node.chain.Genesis;
import io.timecoin.wallet.CheapWallets;
import io.timecoin.wallet.Mnemonic;
import io.timecoin.wallet.Wallet;
import io.timecoin.wallet.WalletException;
import io.timecoin.wallet.WalletFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs commands with a new wallet and a stub node, and captures the last command's output. */
final class WalletShell implements AutoCloseable {
    private static final String PASSPHRASE = "correct horse";

    private final StubNode node = new StubNode();
    private final Path folder;
    private final String address;
    private final ByteArrayOutputStream results = new ByteArrayOutputStream();
    private final ByteArrayOutputStream besides = new ByteArrayOutputStream();
    private PrintStream out = stream(results);
    private PrintStream err = stream(besides);
    private String interruptNotice = "";

    WalletShell(Path folder) throws IOException {
        this(folder, WithStubNode.GENESIS);
    }

    WalletShell(Path folder, Genesis genesis) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve("cookie"), StubNode.SECRET);
        Files.writeString(folder.resolve("passphrase"), PASSPHRASE);
        node.answer("getgenesis", "{\"settings\":%s}".formatted(genesis.toJson()));
        Wallet wallet = Wallet.create(genesis.type(), genesis.hash(), Mnemonic.generate());
        CheapWallets.create(wallet(), wallet, PASSPHRASE);
        this.address = wallet.addresses(0, 1).getFirst().toString();
    }

    StubNode node() {
        return node;
    }

    /** The wallet's first address. */
    String address() {
        return address;
    }

    Path wallet() {
        return folder.resolve("wallet");
    }

    WalletFile open() throws WalletException, IOException {
        return WalletFile.open(wallet(), PASSPHRASE.toCharArray());
    }

    /** Whether another program could open the wallet now. */
    boolean isFree() {
        try (WalletFile _ = open()) {
            return true;
        } catch (WalletException inUse) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void fillDiskOfOut() {
        out = FullDisk.output();
    }

    void fillDiskOfErr() {
        err = FullDisk.output();
    }

    void freeDisk() {
        out = stream(results);
        err = stream(besides);
    }

    /** Runs a command non-interactively. */
    int run(String... arguments) {
        return execute(Optional.empty(), withWallet(withNode(arguments)));
    }

    /** Runs a command interactively, with this answer to its prompt. */
    int typing(String answer, String... arguments) {
        return execute(Optional.of(answer), withWallet(withNode(arguments)));
    }

    /** Runs a command interactively, without node options. */
    int watching(String... arguments) {
        return execute(Optional.of(""), withWallet(List.of(arguments)));
    }

    /** Runs a command non-interactively, without node options. */
    int offline(String... arguments) {
        return execute(Optional.empty(), withWallet(List.of(arguments)));
    }

    /** Runs a command non-interactively, without options for the wallet or the node. */
    int alone(String... arguments) {
        return execute(Optional.empty(), List.of(arguments));
    }

    private List<String> withNode(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--rpc-url", node.url()));
        all.addAll(List.of("--rpc-cookie", folder.resolve("cookie").toString()));
        return all;
    }

    /**
     * @param typed the input, if the command runs at a terminal
     */
    int execute(Optional<String> typed, List<String> arguments) {
        results.reset();
        besides.reset();
        CliContext context =
                new CliContext(
                        new Directories(folder.resolve("state"), folder.resolve("data")),
                        Path.of("java"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        new Terminal(
                                out,
                                err,
                                typed.isPresent(),
                                new ByteArrayInputStream(typed.orElse("").getBytes(StandardCharsets.UTF_8))));
        int code = TimeCli.run(context, arguments.toArray(String[]::new));
        interruptNotice = context.terminal().interruptNotice().orElse("");
        return code;
    }

    /** What the last command would have said if it had been interrupted at its end. */
    String interruptNotice() {
        return interruptNotice;
    }

    private List<String> withWallet(List<String> arguments) {
        List<String> all = new ArrayList<>(arguments);
        all.addAll(List.of("-w", wallet().toString()));
        all.addAll(List.of("--passphrase-file", folder.resolve("passphrase").toString()));
        return all;
    }

    String out() {
        return results.toString(StandardCharsets.UTF_8);
    }

    String err() {
        return besides.toString(StandardCharsets.UTF_8);
    }

    private static PrintStream stream(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        node.close();
    }
}
