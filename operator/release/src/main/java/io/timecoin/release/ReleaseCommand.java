package io.timecoin.release;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Version;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.timenet.container.ContainerBuild;
import io.timecoin.timenet.image.Architecture;
import io.timecoin.timenet.image.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code timenet release}, which builds all release artifacts. */
@Command(
        name = "timenet release",
        mixinStandardHelpOptions = true,
        description = {
            "Builds a release from this checkout: host packages, container images, "
                    + "Kubernetes manifests and checksums.",
            "Builds are reproducible for the same commit, JDK and base image."
        })
final class ReleaseCommand implements Callable<Integer> {
    private final CliContext context;
    private final Packager packager;

    @Option(
            names = "--platform",
            paramLabel = "PLATFORM",
            split = ",",
            description = "linux/amd64, linux/arm64, or both separated by a comma. Default: this machine's platform.")
    private List<String> platforms = new ArrayList<>();

    @Option(
            names = "--java",
            paramLabel = "FOLDER",
            description = "A JDK 25 for another platform, to bundle in its packages. Repeatable.")
    private List<Path> javas = new ArrayList<>();

    @Option(
            names = "--registry",
            paramLabel = "REGISTRY",
            description = {
                "The registry to push images to and pull them from, such as "
                        + "registry.example/time, using Docker's credentials. Default: write archives."
            })
    private Optional<String> registry = Optional.empty();

    @Option(
            names = "--base",
            paramLabel = "IMAGE",
            defaultValue = ContainerBuild.DEFAULT_BASE,
            description = "The Java 25 base image. Default: TIMENET_BASE_IMAGE, or " + ContainerBuild.JAVA + ".")
    private String base = "";

    @Option(
            names = "--skip-images",
            description =
                    "Build everything except the container images, without contacting a registry. The manifests still name --registry.")
    private boolean skipImages;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FOLDER",
            description = "The output directory, whose contents are replaced. Default: dist.")
    private Path output = Path.of("dist");

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            description = "The Git tag being released. Refused unless it is v followed by the checkout's version.")
    private Optional<String> tag = Optional.empty();

    ReleaseCommand(CliContext context) {
        this(context, (folder, runtimes, time) -> HostPackages.writeAll(context, folder, runtimes, time));
    }

    ReleaseCommand(CliContext context, Packager packager) {
        this.context = context;
        this.packager = packager;
    }

    @Override
    public Integer call() throws IOException {
        tag.ifPresent(ReleaseCommand::requireVersion);
        List<Architecture> processors =
                platforms.isEmpty()
                        ? List.of(Architecture.current())
                        : platforms.stream().map(Architecture::parse).distinct().toList();
        Path target = output.toAbsolutePath().normalize();
        requireReplaceable(target);
        Map<Architecture, Path> givenJavas = givenJavas(processors);
        if (!skipImages) {
            images().prepare(processors);
        }
        Files.createDirectories(target.getParent());
        Path folder = Files.createTempDirectory(target.getParent(), ".release-");
        try {
            write(folder, processors, givenJavas);
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
            StateFiles.deleteTree(target);
            Files.move(folder, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            StateFiles.deleteTree(folder);
        }
        context.terminal().print("wrote " + target + ": " + String.join(", ", StateFiles.names(target)));
        return ExitCode.OK.number();
    }

    private void write(Path folder, List<Architecture> processors, Map<Architecture, Path> givenJavas)
            throws IOException {
        Path root = context.requireCheckout();
        String changelog = Files.readString(root.resolve("CHANGELOG.md"));
        Files.writeString(folder.resolve(ReleaseNotes.FILE), ReleaseNotes.of(changelog, Version.NUMBER));
        Instant time = Distribution.releaseTime(root);
        Map<Architecture, Path> runtimes = new EnumMap<>(givenJavas);
        for (Architecture architecture : processors) {
            if (!runtimes.containsKey(architecture)) {
                runtimes.put(architecture, ContainerBuild.on(context).runtime().home());
            }
        }
        packager.write(folder, runtimes, time);
        MavenArtifacts.copy(root, folder, context.terminal()::printErr);
        new OperatorFiles(root, Version.NUMBER, registry).write(folder, time);
        if (!skipImages) {
            images().write(folder, processors, time);
        }
        Checksums.write(folder);
    }

    private ReleaseImages images() {
        return new ReleaseImages(context, Version.NUMBER, base, registry);
    }

    /** Images are tagged with the version, so a mismatched Git tag would overwrite an earlier release's images. */
    private static void requireVersion(String tag) {
        if (!tag.equals("v" + Version.NUMBER)) {
            throw CommandException.badInput(
                    "tag %s does not match version %s of this checkout; nothing was pushed. Set <revision> in pom.xml and tag that commit, or tag this one v%s"
                            .formatted(tag, Version.NUMBER, Version.NUMBER));
        }
    }

    /** Refuses to replace a directory that does not hold a release. */
    private static void requireReplaceable(Path target) {
        if (Files.exists(target) && !Files.exists(target.resolve(Checksums.FILE))) {
            throw CommandException.badInput(target + " exists and holds no release; choose another --output");
        }
    }

    /** Matches each architecture to a {@code --java} runtime; only the host's architecture may lack one. */
    private Map<Architecture, Path> givenJavas(List<Architecture> processors) {
        Map<Architecture, Path> given = new EnumMap<>(Architecture.class);
        for (Architecture architecture : processors) {
            javas.stream()
                    .filter(architecture::matchesJavaHome)
                    .findFirst()
                    .ifPresent(java -> given.put(architecture, java));
            if (!given.containsKey(architecture) && !architecture.isThisMachine()) {
                throw CommandException.badInput(
                        "packages for linux/%s need a Java runtime for that platform: pass its directory with --java"
                                .formatted(architecture.label()));
            }
        }
        return given;
    }
}
