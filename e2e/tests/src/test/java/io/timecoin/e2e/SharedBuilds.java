package io.timecoin.e2e;

import java.util.List;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.testcontainers.DockerClientFactory;

/**
 * With {@code -Dbuilds.first=true}, builds the images and releases before the first class starts. Beside running
 * networks they would take several times as long, while the networks that wait for them keep using CPU. Other runs
 * build each on its first use.
 */
public final class SharedBuilds implements BeforeAllCallback {
    private static final ExtensionContext.Namespace STORE = ExtensionContext.Namespace.create(SharedBuilds.class);

    @Override
    public void beforeAll(ExtensionContext context) {
        // The unit tests of this module get the property too, and use no build.
        if (Boolean.getBoolean("builds.first") && context.getRequiredTestClass().getName().endsWith("IT")) {
            context.getRoot().getStore(STORE).computeIfAbsent(SharedBuilds.class, _ -> build());
        }
    }

    private SharedBuilds build() {
        Command.atOnce(
                List.of(
                        SharedImages::ofNodes,
                        SharedBuilds::buildArchives,
                        CurrentRelease::get,
                        PreviousRelease::buildIfAvailable));
        return this;
    }

    private static void buildArchives() {
        SharedImages.productArchives();
        if (Boolean.getBoolean("builds.testnet") && DockerClientFactory.instance().isDockerAvailable()) {
            SharedImages.testnetArchive();
        }
    }
}
