package io.timecoin.timenet.container;

import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import io.timecoin.crds.v1alpha1.ImageReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes the container image of a Java program, excluding its Java runtime ({@link BaseImage}).
 *
 * @param commit the source commit
 * @param environment the program's environment variables
 * @param javaArguments flags, class path and main class
 * @param arguments the default program arguments
 * @param ports the ports to expose
 * @param data the data volume, if any
 * @param nativeLibraries paths on this machine; the image includes their dependencies
 * @param healthCheck JVM arguments of a probe that exits with 0 while the container is healthy; empty for none
 */
record ContainerImage(
        ImageReference name,
        String title,
        String commit,
        Map<String, String> environment,
        List<String> javaArguments,
        List<String> arguments,
        List<Integer> ports,
        Optional<Path> data,
        List<Path> nativeLibraries,
        List<FileEntriesLayer> layers,
        List<String> healthCheck) {
    /** The program's directory in the image. */
    static final Path FOLDER = Path.of("/app");

    /** The unprivileged user and group of the program, matching the operator's security context. */
    static final String USER = "65532:65532";

    ContainerImage {
        environment = Map.copyOf(environment);
        javaArguments = List.copyOf(javaArguments);
        arguments = List.copyOf(arguments);
        ports = List.copyOf(ports);
        nativeLibraries = List.copyOf(nativeLibraries);
        layers = List.copyOf(layers);
        healthCheck = List.copyOf(healthCheck);
    }
}
