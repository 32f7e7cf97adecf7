package io.timecoin.timecli;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.timecoin.api.text.TextLocale;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs typical commands once, so that the JVM can write an AOT cache of their classes; the launcher does so after a
 * build. The wallet is temporary, and the node a loopback server that has an empty chain. Every file and address is an
 * option, so no variable of the user takes effect.
 */
public final class TrainingRun {
    private static final String LOOPBACK = "127.0.0.1";
    private static final JsonMapper JSON = new JsonMapper();

    private TrainingRun() {}

    public static void main(String[] arguments) throws IOException {
        TextLocale.install();
        Map<String, String> results = results();
        Path folder = Files.createTempDirectory("time-cli-training-");
        HttpServer node =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), 0),
                        0,
                        "/",
                        call -> answer(call, results));
        node.start();
        try {
            runCommands(folder, node.getAddress().getPort());
        } finally {
            node.stop(0);
            StateFiles.deleteTree(folder);
        }
    }

    private static void runCommands(Path folder, int port) throws IOException {
        // The output has a recovery phrase, which does not belong in the build's log.
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        CliContext context = CliContext.ofProcess().in(folder).with(new Terminal(nowhere, nowhere, false));
        Path secret = Files.writeString(folder.resolve("secret"), "only-for-the-training");
        List<String> node = List.of("--rpc-url=http://" + LOOPBACK + ":" + port, "--rpc-cookie=" + secret);
        List<String> wallet = List.of("--wallet=" + folder.resolve("wallet"), "--passphrase-file=" + secret);
        run(context, List.of("--help"), List.of(), List.of());
        run(context, List.of("get-blockchain-info"), node, List.of());
        run(context, List.of("wallet", "create"), node, wallet);
        run(context, List.of("wallet", "balance", "--gap=20"), node, wallet);
    }

    private static void run(CliContext context, List<String> command, List<String> node, List<String> wallet) {
        int code = TimeCli.run(context, Stream.of(command, node, wallet).flatMap(List::stream).toArray(String[]::new));
        if (code != 0) {
            throw new IllegalStateException("the training's command %s exited with %d".formatted(command, code));
        }
    }

    /** The result of each method that the commands call. */
    private static Map<String, String> results() {
        List<Member> members = Stream.of("a", "b", "c").map(TrainingRun::member).toList();
        Genesis genesis =
                new Genesis(
                        "training",
                        NetworkType.TESTNET,
                        2,
                        0,
                        AdmissionRule.CLOSED,
                        RuleSet.NEWEST,
                        members,
                        List.of());
        return Map.of(
                "getgenesis", "{\"settings\":%s}".formatted(genesis.toJson()),
                "getblockchaininfo", "{\"blocks\":0}",
                "getaddresssummary", "{\"height\":0,\"addresses\":[],\"held\":[],\"held_complete\":true}",
                "listtransfers", "{\"transfers\":[],\"complete_from\":0}",
                "listunspent", "[]");
    }

    private static Member member(String name) {
        PublicKey key = new Ed25519().signer(Sha256.hash(Bytes.utf8(name)).bytes()).publicKey();
        return new Member(key, MasternodeTier.FREE, Address.of(key, NetworkType.TESTNET).toString(), name);
    }

    /** A request without a known method, such as {@code GET /status}, gets an empty object. */
    private static void answer(HttpExchange exchange, Map<String, String> results) throws IOException {
        try (exchange) {
            String result = results.get(JSON.readTree(exchange.getRequestBody()).path("method").asText());
            byte[] body = (result == null ? "{}" : "{\"result\":" + result + "}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
