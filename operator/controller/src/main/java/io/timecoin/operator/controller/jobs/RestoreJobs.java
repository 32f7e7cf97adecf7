package io.timecoin.operator.controller.jobs;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.RestoreSpec;
import io.timecoin.operator.controller.resources.Ports;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the Jobs that fill a network's volumes from a backup. A volume is provisioned where its first Pod runs, so
 * these Pods have the labels and spread constraints of their masternodes.
 */
record RestoreJobs(TimeNetwork network, RestoreSpec spec) {
    /** Restores from the backup claim. */
    Job direct(StatefulSet set) {
        String folder = RepairRequest.BACKUPS + (spec.folder() == null ? "" : "/" + spec.folder());
        return job(set, folder, spec.claimName());
    }

    /**
     * Restores from the backup claim, then serves the restored data until it is deleted.
     *
     * @param image the operator's own
     */
    Job source(StatefulSet set, String image) {
        Job job = direct(set);
        PodSpec pod = job.getSpec().getTemplate().getSpec();
        Container restore = pod.getContainers().getFirst();
        VolumeMount data = mount(restore, Names.DATA_VOLUME);
        pod.getInitContainers().add(restore);
        pod.setContainers(
                List.of(
                        transfer(
                                        restore,
                                        image,
                                        BackupTransfer.SERVE,
                                        data.getMountPath(),
                                        Integer.toString(port()),
                                        token())
                                .withVolumeMounts(data.edit().withReadOnly(true).build())
                                // Network policies that let masternodes connect then allow the
                                // transfer too.
                                .addNewPort()
                                .withName(Ports.P2P)
                                .withContainerPort(port())
                                .endPort()
                                .withNewReadinessProbe()
                                .withPeriodSeconds(1)
                                .withNewTcpSocket()
                                .withPort(new IntOrString(port()))
                                .endTcpSocket()
                                .endReadinessProbe()
                                .build()));
        return job;
    }

    /**
     * Downloads the data of the {@link #source} into an emptyDir and restores from there, so the Pod can run on any host.
     *
     * @param address of the source's Pod
     */
    Job fromSource(StatefulSet set, String image, String address) {
        Job job = job(set, RepairRequest.BACKUPS, address);
        PodSpec pod = job.getSpec().getTemplate().getSpec();
        Container restore = pod.getContainers().getFirst();
        pod.getVolumes()
                .replaceAll(volume ->
                        volume.getName().equals(NodeJobs.BACKUPS)
                                ? new VolumeBuilder()
                                        .withName(NodeJobs.BACKUPS)
                                        .withNewEmptyDir()
                                        .endEmptyDir()
                                        .build()
                                : volume);
        pod.getInitContainers()
                .add(
                        transfer(
                                        restore,
                                        image,
                                        BackupTransfer.FETCH,
                                        RepairRequest.BACKUPS,
                                        Integer.toString(port()),
                                        token(),
                                        address)
                                .withVolumeMounts(mount(restore, NodeJobs.BACKUPS))
                                .build());
        return job;
    }

    /** Builds a restore Job. {@code origin} names the backup's source in the annotation that reveals outdated Jobs. */
    private Job job(StatefulSet set, String folder, String origin) {
        String masternode = Labels.find(set, Labels.MASTERNODE).orElseThrow();
        List<String> command =
                spec.rewind() ? List.of("restore", folder, "--rewind") : List.of("restore", folder);
        String text = "%s %s of %s".formatted(masternode, String.join(" ", command), origin);
        Job job =
                NodeJobs.repair(
                        network,
                        text,
                        new RepairRequest(masternode, command, Optional.of(spec.claimName())),
                        set);
        job.getMetadata()
                .setName(new Names(network.getMetadata().getName()).restoreJob(masternode));

        PodTemplateSpec ofMasternode = set.getSpec().getTemplate();
        PodTemplateSpec template = job.getSpec().getTemplate();
        Map<String, String> labels = new TreeMap<>(ofMasternode.getMetadata().getLabels());
        // The operator must not mistake the Pod for a masternode.
        labels.remove(Labels.MANAGED_BY);
        template.getMetadata().setLabels(labels);
        template.getSpec()
                .setTopologySpreadConstraints(
                        ofMasternode.getSpec().getTopologySpreadConstraints());
        return job;
    }

    private static ContainerBuilder transfer(Container restore, String image, String... arguments) {
        return new ContainerBuilder()
                .withName("transfer")
                .withImage(image)
                .withArgs(arguments)
                .withResources(restore.getResources())
                .withSecurityContext(restore.getSecurityContext())
                .withTerminationMessagePolicy(restore.getTerminationMessagePolicy());
    }

    private static VolumeMount mount(Container container, String volume) {
        return container.getVolumeMounts().stream()
                .filter(mount -> mount.getName().equals(volume))
                .findFirst()
                .orElseThrow();
    }

    private int port() {
        return Ports.of(network.getSpec().chain().network()).p2p();
    }

    private String token() {
        return network.getMetadata().getUid();
    }
}
