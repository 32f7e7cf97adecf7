package io.timecoin.timenet.command;

import static io.timecoin.cli.CommandException.require;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeSpan;
import io.timecoin.timenet.check.CheckReport;
import io.timecoin.timenet.check.CheckRun;
import io.timecoin.timenet.check.JUnitReport;
import io.timecoin.timenet.check.environment.CheckEnvironment;
import io.timecoin.timenet.check.environment.ClusterEnvironment;
import io.timecoin.timenet.check.environment.ImageRequest;
import io.timecoin.timenet.check.environment.LocalEnvironment;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.kubernetes.KubernetesPlatform;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code timenet check}, which tests a node image on a network of its own. */
@Command(
        name = "check",
        exitCodeOnExecutionException = Check.SET_UP_FAILED,
        description = {
            "Tests a node image: runs a temporary Testnet through an upgrade, crashes and changes of"
                    + " membership under payments, and judges what its clients saw. Builds no node image.",
            "Exits with 0 if the check passed, 1 if it failed, 2 for invalid options and 3 if the set-up failed."
        })
final class Check implements Callable<Integer> {
    static final int SET_UP_FAILED = 3;

    /** Random bytes in the network's name, which keep concurrent checks apart. */
    private static final int NAME_BYTES = 4;

    /** A recovery takes a start, handshakes and two blocks: a shorter timeout would fail a good image. */
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(20);

    private final CliContext context;

    @Mixin private final PlatformOption on = new PlatformOption();

    @Option(
            names = "--image",
            required = true,
            paramLabel = "IMAGE",
            description =
                    "The image to test: a local image, or one from Docker or its registry. --on current only pulls.")
    private String image = "";

    @Option(
            names = "--archive",
            paramLabel = "FILE",
            description = "Take --image from this file, as docker save writes it.")
    private Optional<Path> archive = Optional.empty();

    @Option(
            names = "--from",
            paramLabel = "IMAGE",
            description = "Start on this image, upgrade to --image, and roll back at the end.")
    private Optional<String> from = Optional.empty();

    @Option(names = "--from-archive", paramLabel = "FILE", description = "Take --from from this file.")
    private Optional<Path> fromArchive = Optional.empty();

    @Option(
            names = "--pull-secret",
            paramLabel = "NAME",
            description = "Clusters only: a Secret in the namespace with the registry's credentials.")
    private List<String> pullSecrets = new ArrayList<>();

    @Option(
            names = "--soak",
            paramLabel = "TIME",
            description = "Continue with random faults and changes for this long, such as 30m.")
    private Optional<String> soak = Optional.empty();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Repeat the steps of an earlier soak. Default: a random seed.")
    private Optional<Long> seed = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description =
                    "How long the network may take to recover from a fault, or to pass a wave. Default: ${DEFAULT-VALUE}.")
    private String timeout = "3m";

    @Option(names = "--junit", paramLabel = "FILE", description = "Write the steps as JUnit XML.")
    private Optional<Path> junit = Optional.empty();

    @Option(
            names = "--report-dir",
            paramLabel = "DIR",
            description = "Where a failed check writes its timenet report. Default: the current directory.")
    private Path reports = Path.of("");

    @Option(
            names = "--port-base",
            paramLabel = "PORT",
            description = "Local only: the first of 100 ports. Default: the next free block.")
    private Optional<Integer> portBase = Optional.empty();

    @Option(
            names = {"-o", "--output"},
            description = "text or json.")
    private Format format = Format.TEXT;

    Check(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        context.terminal()
                .onInterrupt("the check stops; the command ends once it has deleted any network that it created");
        on.check();
        CheckRun.Plan plan = plan();
        try (Target target = Target.of(context, on, Optional.of(plan.network()))) {
            Platform platform = target.platform();
            target.announce(plan.network());
            CheckEnvironment environment =
                    platform instanceof KubernetesPlatform cluster
                            ? new ClusterEnvironment(context, cluster, plan.network())
                            : new LocalEnvironment(context, plan.network(), portBase);
            return runToItsEnd(new CheckRun(context, plan, environment, network -> writeReport(platform, network)));
        }
    }

    private CheckRun.Plan plan() {
        boolean isLocal = on.kind() == PlatformOption.Kind.LOCAL;
        require(fromArchive.isEmpty() || from.isPresent(), "--from-archive goes with --from only");
        require(seed.isEmpty() || soak.isPresent(), "--seed goes with --soak only");
        on.requireKind(PlatformOption.Kind.LOCAL, "--port-base", portBase.isPresent());
        require(pullSecrets.isEmpty() || !isLocal, "--pull-secret goes with a cluster only");
        require(junit.filter(Files::isDirectory).isEmpty(), "--junit names a directory, not a file");
        SecureRandom random = new SecureRandom();
        byte[] name = new byte[NAME_BYTES];
        random.nextBytes(name);
        long chosen = seed.orElseGet(() -> random.nextLong(Integer.MAX_VALUE));
        CheckRun.Plan plan =
                new CheckRun.Plan(
                        "check-" + HexFormat.of().formatHex(name),
                        from.map(earlier -> new ImageRequest(earlier, fromArchive)),
                        new ImageRequest(image, archive),
                        pullSecrets,
                        duration("--timeout", timeout),
                        soak.map(time -> new CheckRun.Soak(duration("--soak", time), chosen)));
        require(
                plan.timeout().compareTo(MIN_TIMEOUT) >= 0,
                "--timeout must be at least %ds".formatted(MIN_TIMEOUT.toSeconds()));
        requireWritable("--report-dir", reports.toAbsolutePath());
        junit.map(file -> file.toAbsolutePath().getParent()).ifPresent(folder -> requireWritable("--junit", folder));
        return plan;
    }

    private static Duration duration(String option, String text) {
        return CommandException.validate(option + ": ", () -> TimeSpan.parse(text)).duration();
    }

    /** A result that cannot be written must not cost a whole run. */
    private static void requireWritable(String option, Path folder) {
        try {
            require(
                    Files.isWritable(Files.createDirectories(folder)),
                    "%s: no permission to write to %s".formatted(option, folder));
        } catch (IOException e) {
            throw CommandException.badInput(
                    "%s: %s is not a directory, and cannot be created".formatted(option, folder));
        }
    }

    /** On Ctrl-C or SIGTERM, the JVM exits only once the network is deleted and the result is written. */
    private int runToItsEnd(CheckRun run) throws InterruptedException {
        Semaphore ended = new Semaphore(0);
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            run.cancel();
                            ended.acquireUninterruptibly();
                        }));
        try {
            return publish(run.run());
        } finally {
            ended.release();
        }
    }

    private Path writeReport(Platform platform, NetworkClient network) throws IOException, InterruptedException {
        Path file = reports.resolve(network.name() + "-report.zip");
        WriteReport.write(context, platform, network, file);
        return file;
    }

    private int publish(CheckReport result) {
        switch (format) {
            case TEXT -> result.lines(context.terminal().width()).forEach(context.terminal()::print);
            case JSON -> context.terminal().print(StateFiles.toJson(result));
        }
        try {
            if (junit.isPresent()) {
                Files.writeString(junit.get(), JUnitReport.of(result));
            }
        } catch (IOException e) {
            context.terminal().printErr("timenet: --junit: cannot write " + e.getMessage());
            return SET_UP_FAILED;
        }
        return switch (result.result()) {
            case PASSED, SKIPPED -> ExitCode.OK.number();
            case FAILED -> ExitCode.FAILED.number();
            case ERROR -> SET_UP_FAILED;
        };
    }
}
