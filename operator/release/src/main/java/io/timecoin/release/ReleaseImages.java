package io.timecoin.release;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.timenet.container.ContainerBuild;
import io.timecoin.timenet.container.ImageIndex;
import io.timecoin.timenet.image.Architecture;
import io.timecoin.timenet.image.Distribution;
import io.timecoin.timenet.testnet.TestnetLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/**
 * Builds a release's node, operator and testnet container images for each architecture.
 *
 * @param base the Java base image
 * @param registry the registry to push to; if empty, the images are written as archives
 */
record ReleaseImages(CliContext context, String version, String base, Optional<String> registry) {
    private static final List<String> PROGRAMS =
            List.of(Distribution.REPOSITORY, ContainerBuild.OPERATOR, TestnetLayout.REPOSITORY);

    /**
     * Checks each repository of the registry and pulls the base image, so that either fails before minutes of
     * packaging.
     */
    void prepare(List<Architecture> processors) throws IOException {
        ContainerBuild build = ContainerBuild.on(context);
        try {
            if (registry.isPresent()) {
                PROGRAMS.forEach(program -> index(program, processors).requireRegistry());
            }
            for (Architecture architecture : processors) {
                context.terminal().printErr("pulling %s for linux/%s".formatted(base, architecture.label()));
                build.pullBase(base, architecture);
            }
        } catch (CommandException e) {
            throw new CommandException(
                    e.exitCode(),
                    e.getMessage()
                            + "\nNothing was written or pushed. Check --base, --registry and your Docker login,"
                            + " or add --skip-images to build the release without images",
                    e);
        }
    }

    void write(Path folder, List<Architecture> processors, Instant time) throws IOException {
        ContainerBuild build = ContainerBuild.on(context, Clock.fixed(time, ZoneOffset.UTC));
        for (String program : PROGRAMS) {
            ImageIndex index = index(program, processors);
            for (Architecture architecture : processors) {
                context.terminal()
                        .printErr("image %s for linux/%s".formatted(index.name().name(), architecture.label()));
                build.release(index, architecture, base, archive(folder, program, architecture));
            }
            if (registry.isPresent()) {
                index.push();
            }
        }
    }

    private ImageIndex index(String program, List<Architecture> processors) {
        String name = registry.map(at -> at + "/" + program).orElse(program);
        return new ImageIndex(new ImageReference(name, version), processors.stream().map(Architecture::label).toList());
    }

    private Optional<Path> archive(Path folder, String program, Architecture architecture) throws IOException {
        if (registry.isPresent()) {
            return Optional.empty();
        }
        Path images = Files.createDirectories(folder.resolve("images"));
        return Optional.of(images.resolve("%s_%s_linux-%s.tar".formatted(program, version, architecture.label())));
    }
}
