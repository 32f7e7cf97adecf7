package io.timecoin.e2e.kubernetes;

import io.timecoin.cli.context.StateFiles;
import io.timecoin.e2e.CurrentRelease;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.PreviousRelease;
import java.nio.file.Path;

/** Replaces the cluster's operator with that of the previous release or of this one, as docs/install.md says. */
record OperatorReleases(TestCluster cluster, TestNetwork network) {
    /** Installs the previous operator, and starts the network with its node image. */
    void startOnPrevious(String yaml, Path folder) {
        cluster.load(PreviousRelease.require().archives());
        installPrevious();
        // Avoids this version's Java types, which write fields that the previous CRD lacks.
        Path manifest = folder.resolve("network.yaml");
        StateFiles.writeText(manifest, yaml.replace(Images.NODE, PreviousRelease.NODE_IMAGE));
        cluster.kubectl("apply", "--server-side", "-f", manifest.toString());
        network.awaitComplete();
    }

    void upgrade(CurrentRelease release) {
        String manifests = release.dist().resolve("install.yaml").toString();
        cluster.kubectl("apply", "--server-side", "--force-conflicts", "-f", manifests);
        cluster.awaitOperator();
        awaitImage(release.image("time-operator"));
        awaitReconcile(5);
    }

    void rollBack() {
        installPrevious();
        awaitReconcile(6);
    }

    /** Stops every replica, until the next upgrade or rollback. */
    void stop() {
        cluster.kubectl("-n", TestCluster.OPERATOR_NAMESPACE, "scale", "deployment/time-operator", "--replicas=0");
        Eventually.await("the operator to stop", () -> cluster.operatorPods().isEmpty());
    }

    private void installPrevious() {
        cluster.installOperator(PreviousRelease.require().checkout().resolve("manifests"));
        awaitImage("time-operator:" + PreviousRelease.VERSION);
    }

    /** Edits a field that restarts nothing, so that the status shows that this operator has seen the network. */
    private void awaitReconcile(int historyLimit) {
        network.patch("{\"spec\":{\"rollout\":{\"historyLimit\":%d}}}".formatted(historyLimit));
        network.await("seen by this operator", network::isAboutSpec);
        network.awaitComplete();
    }

    /** A terminating replica of another version may still be the leader. */
    private void awaitImage(String image) {
        Eventually.await(
                "every replica of the operator to run " + image,
                () ->
                        cluster.operatorPods().stream()
                                .map(pod -> pod.getSpec().getContainers().getFirst().getImage())
                                .allMatch(image::equals));
    }
}
