package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.platform.MasternodeKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** An option that would have no effect is refused. A new option needs a place in this test. */
class IgnoredOptionsTest {
    private static final String URL = "--rpc-url http://127.0.0.1:1 --rpc-cookie ~/token";

    /** What a command needs to get past its parser. */
    private static final Map<String, String> REQUIRED =
            Map.of(
                    "join", "time-join:testnet/%1$s/1/%1$s/127.0.0.1:1 --file ~/joined.yaml".formatted("a".repeat(64)),
                    "endorse", "a".repeat(64),
                    "upgrade", Places.NEWER,
                    "restore", "~/net.yaml",
                    "logs", "gold-0",
                    "faucet", "ADDRESS 1",
                    "check", "--image a:1 --archive ~/missing --report-dir ~",
                    "image build", "time-node:9");

    /** An option with a value, and the other arguments with which it would have no effect. */
    record Useless(String commands, String option, String value, String beside) {}

    private static final String ANY = ".*";

    private static final List<Useless> USELESS =
            List.of(
                    new Useless(ANY, "--namespace", "live", ""),
                    new Useless(ANY, "--namespace", "live", "--on local"),
                    new Useless(ANY, "--namespace", "", "--on current"),
                    new Useless(ANY, "--context", "prod", "--on local"),
                    new Useless(ANY, "--context", "prod", "--on kind"),
                    new Useless(ANY, "--context", "", "--on current"),
                    new Useless(ANY, "--kubeconfig", "~/second", "--on local"),
                    new Useless(ANY, "--kubeconfig", "~/second", "--on source"),
                    new Useless("status|console|wait|pause|resume|promote|history|down", "--network", "a", "b"),
                    new Useless("up|plan", "--network", "a", "~/net.yaml"),
                    new Useless("restore", "--network", "a", ""),
                    new Useless("restore", "--rewind", "true", "--rehearse"),
                    new Useless("restore", "--keep-tokens", "true", "--rehearse"),
                    new Useless("restore", "--yes", "true", "--rehearse"),
                    new Useless("load", "--network", "a", URL + " --key ~/key.pem"),
                    new Useless("load", "--on", "current", URL + " --key ~/key.pem"),
                    new Useless("recover", "--network", "a", URL),
                    new Useless("recover", "--on", "current", URL),
                    new Useless("up|join|check", "--port-base", "20000", "--on current"),
                    new Useless(ANY, "--advertise", "host", "--on current"),
                    new Useless(ANY, "--zones", "true", "--on current"),
                    new Useless(ANY, "--install", "true", ""),
                    new Useless(ANY, "--registry", "registry.example", ""),
                    new Useless(ANY, "--tier", "Gold", ""),
                    new Useless(ANY, "--force", "true", ""),
                    new Useless(ANY, "--rpc-cookie", "~/token", ""),
                    new Useless(ANY, "--key", "~/key.pem", ""),
                    new Useless(ANY, "--pull-secret", "name", ""),
                    new Useless(ANY, "--from-archive", "file", ""),
                    new Useless(ANY, "--seed", "1", ""),
                    new Useless(ANY, "--base", "image:1", ""),
                    new Useless(ANY, "--lost", "gold-0", "--withdraw"),
                    new Useless(ANY, "--accept-data-loss", "true", "--withdraw"),
                    new Useless("recover", "--image", "a:1", "--withdraw"),
                    new Useless("recover", "--file", "file", "--withdraw"),
                    new Useless("recover", "--dry-run", "true", "--withdraw"),
                    new Useless("upgrade", "--image", "a:1", ""));

    /** Commands and the options that apply to all their other arguments. */
    private static final List<String> ALWAYS_USED =
            List.of(
                    ".* --(help|version|on|network|output|timeout)",
                    "(up|plan|compose|join) --file",
                    "(up|upgrade) --dry-run",
                    "join --(masternodes|image)",
                    "(endorse|recover) --withdraw",
                    "(recover|load) --rpc-url",
                    "recover --yes",
                    "restore --(file|identity|rehearse|from|folder|last-entry|genesis-hash)",
                    "status --watch",
                    "console --port",
                    "wait --image",
                    "logs --(follow|tail)",
                    "down --data",
                    "compose --port-base",
                    "load --(rate|seconds|until-eof|double-spends|grace)",
                    "check --(image|archive|from|soak|junit|report-dir)",
                    "image build --(env|archive|push)");

    private final Places places;

    IgnoredOptionsTest(@TempDir Path home) throws IOException {
        places = new Places(home);
        places.create(Places.HERE + "/testnet", false);
        places.create("prod/live/testnet", false);
        places.write("net.yaml", Places.manifest("name: testnet", Places.NEWER));
        places.write("token", "token");
        places.write("key.pem", MasternodeKey.generate().pem());
    }

    @AfterEach
    void close() {
        places.close();
    }

    @Test
    void everyOptionOfEveryCommandIsAlwaysUsedOrRefusedWhereItIsNot() {
        for (CommandSpec command : leaves(TimenetCommand.commandLine(places.context)).toList()) {
            String name = command.qualifiedName().replace("timenet ", "");
            for (OptionSpec option : command.options()) {
                List<Useless> uses =
                        USELESS.stream()
                                .filter(one ->
                                        name.matches(one.commands()) && one.option().equals(option.longestName()))
                                .toList();
                String both = name + " " + option.longestName();
                assertThat(!uses.isEmpty() || ALWAYS_USED.stream().anyMatch(both::matches)).as(both).isTrue();
                uses.forEach(use -> assertRefused(name, use));
            }
        }
    }

    private void assertRefused(String command, Useless use) {
        String line =
                "%s %s %s %s=%s"
                        .formatted(
                                command, REQUIRED.getOrDefault(command, ""), use.beside(), use.option(), use.value());
        Places.Run run = places.run(line);
        String story = line + "\n" + run.output();

        // For a plan, 2 means that there are changes.
        assertThat(run.code()).as(story).isEqualTo(command.equals("plan") ? 1 : 2);
        assertThat(run.changed()).as(story).isEmpty();
        assertThat(run.output()).as(story).containsPattern(use.option() + "|-n |two networks|one image");
    }

    @ParameterizedTest
    @CsvSource({
        "up, --timeout=1m",
        "up, --port-base=20000",
        "up, --advertise=host",
        "up --on kind, --zones",
        "up --on current, --install",
        "upgrade time-node:1.0.2, --timeout=1m",
        "recover, --timeout=1m",
        "recover, --accept-data-loss",
        "recover, --yes"
    })
    void aDryRunNamesTheOptionsThatOnlyTheChangeUses(String command, String option) {
        Places.Run run = places.run(command + " --dry-run " + option);

        assertThat(run.output()).contains("--dry-run neither uses nor checks " + option.replaceFirst("=.*", "\n"));
        assertThat(run.changed()).isEmpty();
        assertThat(places.run(command + " --dry-run").output()).doesNotContain("neither uses");
    }

    @ParameterizedTest
    @CsvSource({
        "up --dry-run --namespace live",
        "up --dry-run --zones",
        "upgrade a:1 --dry-run --context deleted",
        "plan ~/net.yaml --on current -n blue"
    })
    void aRefusedPreviewDoesNotReadAsOneWithChanges(String line) {
        assertThat(places.run(line).code()).isOne();
    }

    private static Stream<CommandSpec> leaves(CommandLine command) {
        return command.getSubcommands().isEmpty()
                ? Stream.of(command.getCommandSpec()).filter(one -> !one.usageMessage().hidden())
                : command.getSubcommands().values().stream().flatMap(IgnoredOptionsTest::leaves);
    }
}
