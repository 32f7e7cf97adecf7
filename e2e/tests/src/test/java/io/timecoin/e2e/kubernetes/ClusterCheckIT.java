package io.timecoin.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.SharedImages;
import io.timecoin.e2e.StartedCommand;
import io.timecoin.e2e.Timenet;
import io.timecoin.timenet.container.SavedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code timenet check} passes an image from an archive on a cluster that others share. */
@OnCluster(ClusterLayout.ONE_NODE)
@Order(5)
class ClusterCheckIT {
    private static final String KINDS = "tnet,statefulset,pod,secret,pvc";

    private final TestNetwork namespace;
    private final Path folder;

    ClusterCheckIT(TestCluster cluster, @TempDir Path folder) {
        this.namespace = new TestNetwork(cluster);
        this.folder = folder;
    }

    @AfterEach
    void remove() {
        namespace.remove();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES) // other classes share the machine
    void itRunsTheImageUnderItsDigestAndLeavesNothing() throws IOException {
        ImageReference name = ImageReference.parse("team/node:pr-17");
        Path archive = folder.resolve("node.tar");
        SavedImage image = SavedImage.in(SharedImages.productArchives().getFirst(), ImageReference.parse(Images.NODE));
        image.copyAs(name, archive);
        String[] arguments =
                namespace.withOptions(
                        "check",
                        "--image=" + name,
                        "--archive=" + archive,
                        "--report-dir=target/reports",
                        "--timeout=8m");

        try (StartedCommand check = Timenet.forClusters(folder).start(arguments)) {
            // Each wait has a timeout of its own, which the whole check may exceed.
            check.awaitLine("start on");
            check.awaitLine("kill a masternode");
            assertThat(namespace.kubectl("get", "tnet", "-o", "jsonpath={..spec.image}"))
                    .matches("localhost/timenet-check-\\p{XDigit}{12}/team/node:pr-17");
            check.awaitLine("kill all voters");
            check.awaitLine("add a masternode");
            assertThat(check.finish().succeeded().output()).contains("digest " + image.digest(), "the check passed");
        }
        Eventually.await("nothing left", () -> namespace.kubectl("get", KINDS, "-o", "name").isBlank());
    }
}
