package io.timecoin.timenet.command.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.ImageReference;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageBuildCommandTest {
    private static final Path CHECKOUT = Path.of("../..");

    @ParameterizedTest
    @CsvSource({"time-node, node-image/node", "time-operator, operator/controller", "time-testnet, operator/timenet"})
    void anArchiveGoesToTheBuildOutputOfAModuleThatExists(String image, String module) {
        assertThat(ImageBuildCommand.defaultOutput(CHECKOUT, new ImageReference(image, "1.3.0")))
                .isEqualTo(CHECKOUT.resolve(module).resolve("target/jib-image.tar"));
        assertThat(CHECKOUT.resolve(module).resolve("pom.xml")).exists();
    }
}
