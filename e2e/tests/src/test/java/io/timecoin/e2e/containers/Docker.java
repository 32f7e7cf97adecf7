package io.timecoin.e2e.containers;

import com.github.dockerjava.api.DockerClient;
import io.timecoin.e2e.SharedImages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.testcontainers.DockerClientFactory;

/** The Docker daemon of the tests. */
final class Docker {
    /** A condition for {@code @EnabledIf}. */
    static final String ANSWERS = "io.timecoin.e2e.containers.Docker#answers";

    static final String MISSING = "no Docker daemon answers; set DOCKER_HOST to one";

    private Docker() {}

    static boolean answers() {
        return DockerClientFactory.instance().isDockerAvailable();
    }

    static DockerClient client() {
        return DockerClientFactory.instance().client();
    }

    /** Builds an image as {@code timenet image build --archive} does, and loads it. */
    static void load(String image) throws IOException {
        load(SharedImages.archive(image, Map.of()));
    }

    static void load(Path archive) throws IOException {
        try (InputStream content = Files.newInputStream(archive)) {
            client().loadImageCmd(content).exec();
        }
    }

    static void remove(String image) {
        client().removeImageCmd(image).withForce(true).exec();
    }
}
