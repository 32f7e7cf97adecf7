package io.timecoin.timenet.container;

import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.timenet.image.AotCache;
import io.timecoin.timenet.image.Distribution;
import io.timecoin.timenet.image.NativeCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Assembles the operator container image. */
final class OperatorImage {
    /** Health and metrics. */
    private static final List<Integer> PORTS = List.of(8080);

    private static final Path LIBRARIES = ContainerImage.FOLDER.resolve(OperatorProgram.LIB);
    private static final Path NATIVES = ContainerImage.FOLDER.resolve("native");

    private OperatorImage() {}

    /**
     * Describes the container image of a checkout's operator.
     *
     * @param cache its AOT cache, if any
     */
    static ContainerImage of(
            ImageReference name, Map<String, String> settings, Path root, OperatorProgram program, Optional<Path> cache)
            throws IOException {
        List<String> flags = new ArrayList<>(NativeCode.flags(NATIVES));
        cache.map(file -> ContainerImage.FOLDER.resolve(file.getFileName()))
                .map(AotCache::reading)
                .ifPresent(flags::addAll);
        return ContainerImage.builder(name, "TIME Coin operator", Distribution.commit(root))
                .environment(settings)
                .javaArguments(program.javaArguments(ContainerImage.FOLDER, flags))
                .ports(PORTS)
                .nativeLibraries(List.of(program.cryptoLibrary()))
                .layers(layers(program, cache))
                .build();
    }

    /** Orders the layers from least to most frequently changed. */
    private static List<FileEntriesLayer> layers(OperatorProgram program, Optional<Path> cache) throws IOException {
        List<FileEntriesLayer> layers = new ArrayList<>();
        layers.add(Layers.files("native libraries", List.of(program.cryptoLibrary()), NATIVES));
        layers.add(Layers.files("dependencies", program.libraries(), LIBRARIES));
        layers.add(Layers.files("operator", List.of(program.runner()), ContainerImage.FOLDER));
        if (cache.isPresent()) {
            layers.add(Layers.files("cache", List.of(cache.get()), ContainerImage.FOLDER));
        }
        return layers;
    }
}
