package io.timecoin.e2e.programs;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.bench.BenchCommand;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.app.Main;
import io.timecoin.release.Release;
import io.timecoin.timenet.command.TimenetCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.UnmatchedArgumentException;

class AtSignTest {
    @Test
    void noProgramReadsAnArgumentAsAFileOfFurtherArguments(@TempDir Path folder) throws IOException {
        String argument = "@" + Files.writeString(folder.resolve("words"), "--help");
        CliContext context = CliContext.ofProcess();

        for (CommandLine program :
                List.of(
                        TimenetCommand.commandLine(context, List.of()),
                        BenchCommand.timenetWithBenchmarks(context),
                        Release.commandLine(context),
                        Main.commandLine())) {
            assertThatThrownBy(() -> program.parseArgs(argument), program.getCommandName())
                    .isInstanceOf(UnmatchedArgumentException.class)
                    .hasMessageContaining(argument);
        }
    }
}
