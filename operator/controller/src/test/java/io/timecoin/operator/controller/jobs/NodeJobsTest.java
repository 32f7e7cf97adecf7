package io.timecoin.operator.controller.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.BackupSpec;
import io.timecoin.operator.controller.resources.RevisionContent;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeJobsTest {
    @Test
    void backupPodsHaveTheLabelsAndAnnotationsOfThePoolAndNeitherServicesNorReloaderSelectThem() {
        TimeNetwork network =
                TimeNetworkCodec.parse(
                        """
                        apiVersion: time-coin.io/v1alpha1
                        kind: TimeNetwork
                        metadata: {name: testnet, namespace: chain, uid: 1f1e2d3c-4b5a}
                        spec:
                          image: time-node:1.0.0
                          chain: {network: Testnet}
                          masternodes: [{name: gold, tier: Gold, labels: {team: pay}, annotations: {cost-center: "7", reloader.stakater.com/auto: "true"}}]
                        """);
        PodTemplateSpec pool = RevisionContent.of(network).pools().sequencedValues().getFirst();

        CronJob backups =
                new BackupJobs(network, new BackupSpec("@daily", "backups", 7, null, List.of(), null, null))
                        .toClaim(pool);

        ObjectMeta pod = backups.getSpec().getJobTemplate().getSpec().getTemplate().getMetadata();
        assertThat(pod.getLabels())
                .isEqualTo(Map.of("team", "pay", Labels.MASTERNODE, "backup", Labels.BACKUP_OF, "testnet"));
        assertThat(pod.getAnnotations())
                .containsEntry("cost-center", "7")
                .doesNotContainKey("reloader.stakater.com/auto");
    }
}
