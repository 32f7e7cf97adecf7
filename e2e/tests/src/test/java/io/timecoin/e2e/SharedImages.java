package io.timecoin.e2e;

import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.timenet.container.ImageArchives;
import io.timecoin.timenet.container.JavaRuntime;
import io.timecoin.timenet.local.ImageSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** This build's images, shared by all tests of a run because writing their startup caches is slow. */
public final class SharedImages {
    /** The tag is specific to the tests, so that loading it into Docker overwrites no other image. */
    public static final String TESTNET = "time-testnet:1.8.0-containers";

    private SharedImages() {}

    /** A context with its own directories, which contain this build's images and none of the user's clusters. */
    public static CliContext machine() {
        return CliContext.ofProcess().in(Path.of("target", "timenet").toAbsolutePath());
    }

    /** The directory for this build's images and the files that they share. */
    static Path folder() {
        try {
            return Files.createDirectories(machine().directories().images());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class OfNodes {
        private static final Path FOLDER = build();

        private static Path build() {
            CliContext context = machine();
            ImageSource source = new ImageSource(context);
            for (String version : List.of("1.8.0", "1.8.1")) {
                source.build(new ImageReference("time-node", version), Map.of());
            }
            return context.directories().images();
        }
    }

    /** The directory with the local images {@code time-node:1.8.0} and {@code 1.8.1}. */
    static Path ofNodes() {
        return OfNodes.FOLDER;
    }

    private static final class OfProduct {
        private static final List<Path> ARCHIVES =
                List.of(archive("time-node:1.8.0", Map.of()), archive("time-operator:1.8.0", Map.of()));
    }

    /** The archives of {@code time-node:1.8.0} and {@code time-operator:1.8.0}. */
    public static List<Path> productArchives() {
        return OfProduct.ARCHIVES;
    }

    private static final class OfTestnet {
        private static final Path ARCHIVE = archive(TESTNET, Map.of());
    }

    /** The archive of {@link #TESTNET}. */
    public static Path testnetArchive() {
        return OfTestnet.ARCHIVE;
    }

    /** Builds the archive of a container image. */
    public static synchronized Path archive(String image, Map<String, String> settings) {
        return new ImageArchives(machine()).build(ImageReference.parse(image), settings);
    }

    /**
     * Copies the Java runtime and the startup caches, which take most of the build time, for a test that builds its own
     * images.
     */
    static void copyCachesTo(Timenet timenet) throws IOException {
        productArchives();
        timenet.copyImages(ofNodes(), ".caches");
        JavaRuntime runtime = javaRuntime();
        for (String name : StateFiles.names(runtime.work())) {
            if (name.startsWith(runtime.home().getFileName().toString())) {
                timenet.copyImages(folder(), ".containers/" + name);
            }
        }
    }

    /** The Java runtime of container images. */
    static synchronized JavaRuntime javaRuntime() throws IOException {
        return JavaRuntime.linkedIn(folder().resolve(".containers"), machine().terminal()::printErr);
    }
}
