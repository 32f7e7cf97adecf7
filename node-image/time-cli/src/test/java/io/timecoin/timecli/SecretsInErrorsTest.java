package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.MisplacedSecrets;
import io.timecoin.stub.StubServer;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.OptionSpec;

/** A secret works however it was saved, or is refused with its cause. No output quotes it. */
class SecretsInErrorsTest extends WithStubNode {
    private static final String SECRET = "MARKED0123456789abcdef";

    SecretsInErrorsTest(@TempDir Path folder) throws IOException {
        super(folder);
        node.answer("getblockcount", "7");
    }

    @AfterEach
    void nothingQuotesTheSecret() {
        assertThat(out() + err()).doesNotContainIgnoringCase("MARKED").doesNotContain("a bug");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aTokenFileFromWindowsWorks(Charset charset) throws IOException {
        Files.writeString(folder.resolve("cookie"), "\ufeff" + StubNode.SECRET + "\r\n", charset);

        assertThat(run("get-block-count")).isZero();
    }

    @Test
    void theCookieForBitcoinClientsWorks() throws IOException {
        Files.writeString(folder.resolve("cookie"), "__cookie__:" + StubNode.SECRET);

        assertThat(run("get-block-count")).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "'%s%n# the shop', more than one line",
        "'%s\u200b', not printable ASCII",
        "'\u201c%s\u201d', not printable ASCII",
        "'%s\u0007', not printable ASCII"
    })
    void aMalformedTokenFileIsRefusedWithItsCause(String form, String cause) throws IOException {
        Files.writeString(folder.resolve("cookie"), form.formatted(SECRET));

        assertThat(run("get-block-count")).isEqualTo(2);
        assertThat(err()).contains(file("cookie"), cause);
    }

    @Test
    void thePasswordOfAUrlIsSentAsBasicAuthentication() throws IOException {
        List<String> sent = new CopyOnWriteArrayList<>();
        try (StubServer proxy =
                new StubServer(exchange -> {
                    sent.add(exchange.getRequestHeaders().getFirst("Authorization"));
                    StubServer.respond(exchange, 401, "");
                })) {
            String url = proxy.uri().toString().replace("//", "//shop:" + SECRET + "%2F@");

            assertThat(TimeCli.run(context, "get-block-count", "--rpc-url", url + "?key=" + SECRET)).isEqualTo(3);
        }
        byte[] pair = ("shop:" + SECRET + "/").getBytes(StandardCharsets.UTF_8);
        assertThat(sent).containsExactly("Basic " + Base64.getEncoder().encodeToString(pair));
    }

    @ParameterizedTest
    @CsvSource({
        "http://shop:%s/x@127.0.0.1:1, percent-encode",
        "http://shop:%s#x@127.0.0.1:1, percent-encode",
        "http://shop:x@%s@127.0.0.1:1, percent-encode",
        "http://shop:%s x@127.0.0.1:1, illegal character",
        "shop:%s@127.0.0.1:1, is not the URL",
        "ws://shop:%s@127.0.0.1:1, is not the URL",
        "http://shop:%s@127.0.0.1:99999, is not the URL",
        "http://shop:%s@time_node:24101, underscore",
        "http://time_node:24101/?key=%s, underscore"
    })
    void aMalformedUrlIsRefusedWithItsCause(String form, String cause) {
        assertThat(TimeCli.run(context, "get-block-count", "--rpc-url", form.formatted(SECRET))).isEqualTo(2);
        assertThat(err()).contains(cause);
    }

    @ParameterizedTest
    @CsvSource({
        "get-block-count --rpc-url URL --rpc-cookie %s, not the token itself",
        "get-block-count --rpc-url URL --rpc-cookie %s/x+y=, not the token itself",
        "get-block-count --rpc-token=%s, no option --rpc-token",
        "get-block-count http://shop:%s@127.0.0.1:1, does not expect",
        "http://shop:%s@127.0.0.1:1, there is no command",
        "wallet addresses --passphrase-file %s, not the passphrase itself",
        "wallet import %s, not the key itself",
        "wallet restore %s, does not expect"
    })
    void aSecretInTheWrongPlaceIsRefused(String command, String cause) {
        String[] words = command.replace("URL", node.url()).formatted(SECRET).split(" ", -1);

        assertThat(TimeCli.run(context, words)).isNotZero();
        assertThat(err()).contains(cause);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s",
                "{\"key\": %s}",
                "-----BEGIN PRIVATE KEY-----%n%s",
                "-----BEGIN PRIVATE KEY-----%n%s!%n-----END PRIVATE KEY-----"
            })
    void aMalformedKeyIsRefused(String form) throws IOException {
        createWallet();
        Files.writeString(folder.resolve("key.pem"), form.formatted(SECRET));

        assertThat(wallet("import", file("key.pem"))).isEqualTo(2);
    }

    /** The node serves no other call, so nothing is paid. A label may be any text, so only failures count. */
    @Test
    @Tag("slow")
    void noArgumentOfAnyCommandQuotesASecret() throws IOException {
        createWallet();
        List<MisplacedSecrets.Place> places = MisplacedSecrets.placesOf(TimeCliCommand.commandLine(context)).toList();
        List<String> quoting = new ArrayList<>();
        assertThat(places).hasSizeGreaterThan(100);
        int next = 0;
        for (MisplacedSecrets.Place place : places) {
            // Options that many commands share get another secret in each.
            boolean isShared =
                    places.stream()
                                    .filter(other -> other.argument().toString().equals(place.argument().toString()))
                                    .count()
                            > MisplacedSecrets.ALL.size();
            for (String secret :
                    isShared
                            ? List.of(MisplacedSecrets.ALL.get(next++ % MisplacedSecrets.ALL.size()))
                            : MisplacedSecrets.ALL) {
                int before = err().length();
                List<String> words = withDefaults(place, secret);
                if (TimeCli.run(context, words.toArray(String[]::new)) != 0
                        && err().substring(before).toLowerCase(Locale.ROOT).contains(MisplacedSecrets.MARK)) {
                    quoting.add(words + "\n" + err().substring(before));
                }
            }
        }
        assertThat(quoting).isEmpty();
        forgetOutput();
    }

    private List<String> withDefaults(MisplacedSecrets.Place place, String secret) {
        boolean createsFile = place.name().matches("wallet (create|restore)");
        List<String> words =
                new ArrayList<>(
                        place.with(
                                secret,
                                argument ->
                                        switch (argument.paramLabel()) {
                                            case "ADDRESS" -> LEGACY_ADDRESS;
                                            case "TXID" -> "a".repeat(64);
                                            default -> "1";
                                        }));
        // Without a passphrase, no wallet is created under the secret's name.
        Map.of(
                        "--rpc-url",
                        node.url(),
                        "--rpc-cookie",
                        file("cookie"),
                        "--wallet",
                        file("wallet"),
                        "--passphrase-file",
                        file(createsFile ? "missing" : "passphrase"))
                .forEach((name, value) -> {
                    OptionSpec option = place.command().findOption(name);
                    if (option != null && !option.equals(place.argument())) {
                        words.add(name + "=" + value);
                    }
                });
        return words;
    }
}
