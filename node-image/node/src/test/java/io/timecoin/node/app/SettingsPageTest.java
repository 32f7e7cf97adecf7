package io.timecoin.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.app.config.ConfigReader;
import io.timecoin.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/reference/node-settings.md lists every setting with its default. */
class SettingsPageTest {
    private static final Path PAGE = Path.of("../../docs/reference/node-settings.md");
    private static final String BEGIN = "<!-- settings -->\n";

    @TempDir private Path folder;

    @Test
    void thePageListsEverySetting() throws IOException {
        String settings =
                Arrays.stream(Setting.values())
                        .map(SettingsPageTest::row)
                        .collect(
                                Collectors.joining(
                                        "", "\n| setting | variable | default | meaning |\n|---|---|---|---|\n", ""));
        String page = Files.readString(PAGE);
        String head = page.substring(0, page.indexOf(BEGIN) + BEGIN.length());

        if (Boolean.getBoolean("docs.update")) {
            page = head + settings;
            Files.writeString(PAGE, page);
        }

        assertThat(page)
                .as(
                        "%s is out of date; renew it: mvn -pl node-image/node -am test -Dtest=SettingsPageTest -Ddocs.update=true -Dsurefire.failIfNoSpecifiedTests=false",
                        PAGE)
                .isEqualTo(head + settings);
    }

    private static String row(Setting setting) {
        String standard = setting.standard();
        return "| `%s` | `%s` | %s | %s |\n"
                .formatted(
                        setting.key(),
                        setting.variable(),
                        standard.isEmpty() ? "" : "`" + standard + "`",
                        setting.meaning());
    }

    @Test
    void whoWritesEveryDefaultChangesNothing() throws Exception {
        Path empty = Files.writeString(folder.resolve("node.yaml"), "");
        Map<String, String> defaults =
                Arrays.stream(Setting.values())
                        .filter(setting -> !setting.standard().isEmpty())
                        .collect(Collectors.toMap(Setting::key, Setting::standard));

        assertThat(ConfigReader.read(empty, Map.of(), defaults))
                .isEqualTo(ConfigReader.read(empty, Map.of(), Map.of()));
    }
}
