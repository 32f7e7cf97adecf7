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
        if (Boolean.getBoolean("builds.everything")) {
            Command.atOnce(
                    List.of(
                            SharedImages::ofNodes,
                            SharedBuilds::buildArchivesWithTestnet,
                            CurrentRelease::get,
                            PreviousRelease::buildIfAvailable));
        } else {
            Command.atOnce(List.of(SharedImages::ofNodes, SharedImages::productArchives));
        }
        return this;
    }

    private static void buildArchivesWithTestnet() {
        SharedImages.productArchives();
        if (DockerClientFactory.instance().isDockerAvailable()) {
            SharedImages.testnetArchive();
        }
    }
}
