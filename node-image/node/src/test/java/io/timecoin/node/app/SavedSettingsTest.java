package io.timecoin.node.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.ConfigReader;
import io.timecoin.node.app.config.NodeConfig;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The same {@code node.yaml} as saved by different editors, shells and web pages yields the same settings or a clear
 * error.
 */
class SavedSettingsTest {
    private static final String SETTINGS =
            """
            # Einstellungen für gold-0
            name: gold-0
            network: Testnet
            dataDir: /data
            p2p:
              listen: "[::1]:24151"
              encryption: off
            rpc:
              listen: 127.0.0.1:24101
              origins:
                - http://a.example
                - http://b.example
            dialBackoffMax: 90s
            """;

    @TempDir private Path directory;
    private Path file;

    @BeforeEach
    void nameFile() {
        file = directory.resolve("node.yaml");
    }

    private NodeConfig read(String text, Charset charset) throws Exception {
        Files.write(file, text.getBytes(charset));
        return ConfigReader.read(file, Map.of(), Map.of());
    }

    private static Arguments way(String name, UnaryOperator<String> change) {
        return way(name, StandardCharsets.UTF_8, change);
    }

    private static Arguments way(String name, Charset charset, UnaryOperator<String> change) {
        return Arguments.of(name, charset, change.apply(SETTINGS));
    }

    static Stream<Arguments> ways() {
        return Stream.of(
                way("with a byte-order mark", text -> "\uFEFF" + text),
                way("by > of PowerShell", StandardCharsets.UTF_16LE, text -> "\uFEFF" + text),
                way("in UTF-16BE", StandardCharsets.UTF_16BE, text -> "\uFEFF" + text),
                way("with line ends of Windows", text -> text.replace("\n", "\r\n")),
                way("without a last line end", String::strip),
                way("with blanks at the ends of lines", text -> text.replace("\n", "  \n")),
                way("with tabs after keys", text -> text.replace(": ", ":\t")),
                way("with tabs before comments", text -> text.replace("\n", "\t# x\n")),
                way("with no-break spaces", text -> text.replace(' ', '\u00A0')),
                way("as a document", text -> "%YAML 1.1\n---\n" + text + "...\n"),
                way("with quotes", text -> text.replaceAll(": ([^\"\n]+)", ": '$1'")),
                way("in capitals", text -> text.replace("Testnet", "TESTNET").replace(": off", ": OFF")),
                way("in small letters", text -> text.replace("Testnet", "testnet")),
                way(
                        "as JSON with tabs",
                        _ ->
                                """
                                {
                                \t"name": "gold-0", "network": "Testnet", "dataDir": "/data",
                                \t"p2p": {"listen": "[::1]:24151", "encryption": "off"},
                                \t"rpc": {
                                \t\t"listen": "127.0.0.1:24101",
                                \t\t"origins": ["http://a.example", "http://b.example"]
                                \t},
                                \t"dialBackoffMax": "1m30s"
                                }
                                """));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("ways")
    void itIsReadTheSame(String name, Charset charset, String text) throws Exception {
        assertThat(read(text, charset)).isEqualTo(read(SETTINGS, StandardCharsets.UTF_8));
    }

    @Test
    void inACodePageItsLineIsNamed() {
        assertThatThrownBy(() -> read(SETTINGS, StandardCharsets.ISO_8859_1))
                .isInstanceOf(ConfigException.class)
                .hasMessage(file + ": line 1 is not UTF-8 text: save the file as UTF-8");
    }

    @Test
    void indentedByTabsItsFirstSuchLineIsNamed() {
        assertThatThrownBy(() -> read(SETTINGS.replace("\n  ", "\n\t"), StandardCharsets.UTF_8))
                .isInstanceOf(ConfigException.class)
                .hasMessage(file + ", line 6, column 1: a tab in the indentation: use spaces");
    }

    @Test
    void withAKeyInOtherLettersTheRightOneIsNamed() {
        assertThatThrownBy(() -> read(SETTINGS.replace("dataDir", "datadir"), StandardCharsets.UTF_8))
                .hasMessageContaining("datadir: unknown key; do you mean dataDir?");
    }
}
