package io.timecoin.operator.platform.kubernetes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The directory with etcd, kube-apiserver and kubectl. It is {@code KUBEBUILDER_ASSETS} if set; otherwise {@code
 * e2e/cluster/assets} compiles them from Go modules, once per machine.
 *
 * @param missing why there is no directory; empty if there is one
 */
public record ApiServerPrograms(Optional<Path> folder, String missing) {
    private static final Path COMPILE = Path.of("../../e2e/cluster/assets");

    public static ApiServerPrograms find() {
        return Optional.ofNullable(System.getenv("KUBEBUILDER_ASSETS"))
                .map(Path::of)
                .map(given -> new ApiServerPrograms(Optional.of(given), ""))
                .orElseGet(ApiServerPrograms::compiled);
    }

    private static ApiServerPrograms compiled() {
        try {
            Process process = new ProcessBuilder(COMPILE.toString()).redirectErrorStream(true).start();
            String last =
                    process.inputReader(StandardCharsets.UTF_8)
                            .lines()
                            .reduce((_, line) -> line)
                            .orElse("it said nothing");
            return process.waitFor() == 0
                    ? new ApiServerPrograms(Optional.of(Path.of(last)), "")
                    : new ApiServerPrograms(Optional.empty(), "no API server could be compiled: " + last);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
