package io.timecoin.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shell completions for a small sample program. */
class ProgramHelpTest {
    @Command(
            name = "time-x",
            mixinStandardHelpOptions = true,
            description = "Does what 'x' says.",
            subcommands = {Image.class, Secret.class})
    static final class Program {}

    @Command(
            name = "image",
            description = {"Images: of all kinds.", ".hidden files too"},
            subcommands = Build.class)
    static final class Image {}

    @Command(name = "build", description = "Builds one.")
    static final class Build {
        private String output = "";

        @Option(
                names = {"-o", "--output"},
                description = "Where it goes. Default: here.")
        void output(String value) {
            output = value;
        }

        @Override
        public String toString() {
            return output;
        }
    }

    @Command(name = "secret", hidden = true)
    static final class Secret {}

    private final CommandLine program = new CommandLine(new Program());

    @Test
    void shellsCompleteWhatMayStandAfterEachCommand() {
        ShellCompletion completion = ShellCompletion.of(program);

        assertThat(completion.words()).containsOnlyKeys("", "image", "image build");
        assertThat(completion.words().get("image build"))
                .containsExactly(new ShellCompletion.Word("--output", "Where it goes"));
        assertThat(completion.fish())
                .contains("-n '__time_x_after \"image build\"' -l output -d 'Where it goes'")
                .contains("-n '__time_x_after \"image\"' -a build -d 'Builds one'");
        assertThat(completion.zsh())
                .startsWith("#compdef time-x\n")
                .contains("('image'|'image build')", "'--output:Where it goes'");
    }

    @Test
    void bashReadsItsCompletion() throws Exception {
        Process bash = new ProcessBuilder("bash", "-n").redirectErrorStream(true).start();
        bash.getOutputStream().write(ShellCompletion.bash(program).getBytes(StandardCharsets.UTF_8));
        bash.getOutputStream().close();

        assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).isEmpty();
        assertThat(bash.waitFor()).isZero();
    }
}
