package io.timecoin.node.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.timecoin.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No error of the configuration quotes a key or a token. */
class SecretsInErrorsTest {
    private static final String PEM = "-----BEGIN PRIVATE KEY-----\nMARKED/x\n-----END PRIVATE KEY-----";

    private final Path folder;

    SecretsInErrorsTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @ParameterizedTest
    @ValueSource(strings = {"keyFile", "rpc.tokenFile", "rpc.tls.keyFile"})
    void aSecretInPlaceOfItsFileIsRefused(String setting) throws Exception {
        KeyFile.generate(folder.resolve("key.pem"));
        for (String secret : new String[] {"MARKED0123456789", "MARKED".repeat(100), PEM}) {
            assertThatThrownBy(() -> read(setting, secret))
                    .hasMessageContaining("give the path of a file")
                    .hasMessageNotContaining("MARKED");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"keyFile", "rpc.tokenFile"})
    void aMalformedFileIsNamedWithoutItsContent(String setting) throws Exception {
        KeyFile.generate(folder.resolve("key.pem"));
        Path file = Files.writeString(folder.resolve("secret"), "");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        for (byte[] content : new byte[][] {{'M', 'A', 'R', 'K'}, {'M', 'A', 'R', 'K', -1}}) {
            Files.write(file, content);

            assertThatThrownBy(() -> read(setting, file.toString()))
                    .hasMessageContaining(file.toString())
                    .hasMessageNotContaining("MARK");
        }
    }

    private void read(String setting, String value) throws IOException, ConfigException {
        Map<String, String> flags = new HashMap<>(Map.of("keyFile", folder.resolve("key.pem").toString()));
        flags.put(setting, value);
        SetupFiles.read(ConfigReader.read(Files.writeString(folder.resolve("node.yaml"), ""), Map.of(), flags));
    }

    @ParameterizedTest
    @EnumSource(Setting.class)
    void noSettingQuotesATokenThatItRefuses(Setting setting) throws IOException {
        Path file = Files.writeString(folder.resolve("node.yaml"), "");
        for (String secret : List.of("MARKED" + "7a".repeat(29), PEM, "Marked&Tr0ub4dor")) {
            Throwable refusal = catchThrowable(() -> ConfigReader.read(file, Map.of(), Map.of(setting.key(), secret)));

            assertThat(String.valueOf(refusal)).doesNotContainIgnoringCase("MARKED");
        }
    }
}
