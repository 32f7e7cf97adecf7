package io.timecoin.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.cli.Version;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timecli.TimeCliCommand;
import io.timecoin.timenet.command.TimenetCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * The version is set in the root pom. Files that are used without a build repeat it; {@code -Ddocs.update=true}
 * rewrites them.
 */
class VersionTest {
    private static final Pattern STATED =
            Pattern.compile(
                    "(?m)(?<=image: time-node:|image: time-operator:|^version: |^appVersion: |^  version: )\\d[\\w.-]*");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "manifests/chart/Chart.yaml",
                "manifests/networks/mainnet.yaml",
                "manifests/networks/mixed-tiers.yaml",
                "manifests/networks/testnet.yaml",
                "manifests/operator/deployment.yaml",
                "node-image/api/src/main/resources/io/timecoin/api/openrpc.yaml"
            })
    void manifestsStateTheVersionOfTheBuild(String name) throws IOException {
        Path file = Path.of("../..", name);
        if (Boolean.getBoolean("docs.update")) {
            Files.writeString(file, STATED.matcher(Files.readString(file)).replaceAll(Version.NUMBER));
        }

        assertThat(STATED.matcher(Files.readString(file)).results().map(found -> found.group()))
                .containsOnly(Version.NUMBER);
    }

    @Test
    void aTagOfAnotherVersionIsRefusedBeforeAnythingIsBuilt(@TempDir Path folder) throws IOException {
        ReleaseCommand release = new ReleaseCommand(CliContext.ofProcess().in(folder));
        new CommandLine(release).parseArgs("--tag", "v1.0.1", "--output", folder.resolve("dist").toString());

        assertThatThrownBy(release::call).hasMessageContaining("tag v1.0.1 does not match version " + Version.NUMBER);
        assertThat(folder).isEmptyDirectory();
        assertThat(Path.of("../../.github/workflows/build.yaml"))
                .content()
                .contains("./timenet release --tag \"$GITHUB_REF_NAME\"");
    }

    @Test
    void theJobThatSignsAReleaseRestoresNoCache() throws IOException {
        String workflow = Files.readString(Path.of("../../.github/workflows/build.yaml"));

        assertThat(workflow.substring(workflow.indexOf("\n  release:")))
                .contains("cosign sign")
                .doesNotContain("cache");
    }

    @Test
    void programsReportIt() {
        CliContext context = CliContext.ofProcess();

        assertThat(Version.NUMBER).matches("\\d+\\.\\d+\\.\\d+.*").isNotEqualTo("1.0.0");
        assertThat(TimenetCommand.commandLine(context).getCommandSpec().version())
                .containsExactly("timenet " + Version.NUMBER);
        assertThat(TimeCliCommand.commandLine(context).getCommandSpec().version())
                .containsExactly("time-cli " + Version.NUMBER);
    }
}
