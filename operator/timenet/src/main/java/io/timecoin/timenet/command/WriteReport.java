package io.timecoin.timenet.command;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.Table;
import io.timecoin.cli.Version;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.timenet.command.option.Interrupts;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.output.NetworkReport;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.Platform;
import io.timecoin.timenet.report.Note;
import io.timecoin.timenet.report.Report;
import io.timecoin.timenet.report.ReportFile;
import io.timecoin.timenet.report.Tasks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet report}, which writes a network's diagnostic archive. */
@Command(
        name = "report",
        description = "Writes a zip file with a network's spec, status, events, metrics and logs, without its secrets.")
final class WriteReport extends NetworkCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "The zip file, which must not exist. Default: NETWORK-report-TIME.zip.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = {"-o", "--output"},
            description = "text or json; json prints the file's path, summary, entries and notes.")
    private Format format = Format.TEXT;

    /** The output of {@code -o json}. */
    record Written(String file, List<String> summary, List<String> entries, List<Note> notes) {}

    WriteReport(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Target target) throws IOException, InterruptedException {
        context.terminal().onInterrupt(Interrupts.UNCHANGED);
        NetworkClient subject = target.network();
        Instant now = context.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        Path zip = file.orElseGet(() -> defaultFile(subject.name(), now));
        context.terminal().onInterrupt("the network is unchanged; %s is complete if it exists".formatted(zip));
        print(write(context, target.platform(), subject, zip), zip);
        return ExitCode.OK.number();
    }

    /** Collects the report on a network, and writes it to a file that must not exist. */
    static Report write(CliContext context, Platform platform, NetworkClient subject, Path target)
            throws IOException, InterruptedException {
        Instant now = context.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        String title =
                "Report on network %s (%s), made by timenet %s at %s"
                        .formatted(subject.name(), platform.description(), Version.NUMBER, now);
        try (ReportFile zip = ReportFile.create(target);
                Tasks tasks = new Tasks()) {
            Report report =
                    Report.collect(
                            new Report.Subject(title, () -> health(subject), subject::table, subject.reportSource()),
                            tasks);
            zip.write(report);
            return report;
        }
    }

    private static Path defaultFile(String name, Instant now) {
        return Path.of("%s-report-%s.zip".formatted(name, now.toString().replaceAll("[-:]", "")));
    }

    private static NetworkReport health(NetworkClient subject) {
        return new NetworkReport(
                subject.name(), subject.displayState(), subject.effectiveStatus(), new Table(List.of(), List.of()));
    }

    private void print(Report report, Path target) {
        switch (format) {
            case TEXT -> {
                context.terminal().printText(String.join("\n", report.summary()));
                context.terminal().print("");
                context.terminal().print("wrote " + target);
            }
            case JSON ->
                    context.terminal()
                            .print(
                                    StateFiles.toJson(
                                            new Written(
                                                    target.toAbsolutePath().toString(),
                                                    report.summary(),
                                                    List.copyOf(report.entries().keySet()),
                                                    report.notes())));
        }
    }
}
