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
import io.timecoin.crds.v1alpha1.spec.ObjectStoreSpec;
import io.timecoin.crds.v1alpha1.spec.RestoreSpec;
import io.timecoin.operator.controller.resources.Ports;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.operator.platform.kubernetes.StoreAccess;
import io.timecoin.operator.platform.kubernetes.StoreOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Builds the Jobs that fill a network's volumes from a backup. A volume is provisioned where its first Pod runs, so
 * these Pods have the labels and spread constraints of their masternodes.
 */
record RestoreJobs(TimeNetwork network, RestoreSpec spec) {
    /** Restores from the backup claim. */
    Job direct(StatefulSet set) {
        String folder = RepairRequest.BACKUPS + (spec.folder() == null ? "" : "/" + spec.folder());
        return job(set, folder, Optional.ofNullable(spec.claimName()));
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
        VolumeMount data = NodeJobs.mount(restore, Names.DATA_VOLUME);
        pod.getInitContainers().add(restore);
        pod.setContainers(
                List.of(
                        NodeJobs.transfer(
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
     * Downloads the data of the {@link #source} into an emptyDir and restores from there, so the Pod can run on any
     * host.
     *
     * @param address of the source's Pod
     */
    Job fromSource(StatefulSet set, String image, String address) {
        return downloading(
                set,
                (_, restore) ->
                        NodeJobs.transfer(
                                        restore,
                                        image,
                                        BackupTransfer.FETCH,
                                        RepairRequest.BACKUPS,
                                        Integer.toString(port()),
                                        token(),
                                        address)
                                .withVolumeMounts(NodeJobs.mount(restore, NodeJobs.BACKUPS))
                                .build());
    }

    /** Downloads the backup from an object store into an emptyDir, and restores from there. */
    Job fromStore(StatefulSet set, String image, ObjectStoreSpec store) {
        String genesis = Labels.findAnnotation(set, Labels.GENESIS).orElseThrow();
        return downloading(
                set,
                (pod, restore) -> {
                    ContainerBuilder download =
                            NodeJobs.transfer(
                                            restore,
                                            image,
                                            StoreOptions.DOWNLOAD,
                                            RepairRequest.BACKUPS,
                                            StoreOptions.GENESIS_HASH,
                                            genesis)
                                    .withVolumeMounts(NodeJobs.mount(restore, NodeJobs.BACKUPS));
                    if (spec.folder() != null) {
                        download.addToArgs(StoreOptions.FOLDER, spec.folder());
                    }
                    if (spec.lastEntry() != null) {
                        download.addToArgs(StoreOptions.LAST_ENTRY, spec.lastEntry());
                    }
                    return new StoreAccess(store).grant(pod, download);
                });
    }

    /** Builds a Job whose backup an init container downloads; that is built from the Pod and the node's container. */
    private Job downloading(StatefulSet set, BiFunction<PodSpec, Container, Container> download) {
        Job job = job(set, RepairRequest.BACKUPS, Optional.empty());
        PodSpec pod = job.getSpec().getTemplate().getSpec();
        Container restore = pod.getContainers().getFirst();
        pod.getVolumes().add(new VolumeBuilder().withName(NodeJobs.BACKUPS).withNewEmptyDir().endEmptyDir().build());
        restore.getVolumeMounts().add(NodeJobs.backupsMount());
        pod.getInitContainers().add(download.apply(pod, restore));
        return job;
    }

    private Job job(StatefulSet set, String folder, Optional<String> claim) {
        String masternode = Labels.find(set, Labels.MASTERNODE).orElseThrow();
        List<String> command = spec.rewind() ? List.of("restore", folder, "--rewind") : List.of("restore", folder);
        String name = new Names(network.getMetadata().getName()).restoreJob(masternode);
        Job job = NodeJobs.onVolume(network, name, new RepairRequest(masternode, command, claim), set);

        PodTemplateSpec ofMasternode = set.getSpec().getTemplate();
        PodTemplateSpec template = job.getSpec().getTemplate();
        Map<String, String> labels = new TreeMap<>(ofMasternode.getMetadata().getLabels());
        // The operator must not mistake the Pod for a masternode.
        labels.remove(Labels.MANAGED_BY);
        template.getMetadata().setLabels(labels);
        template.getSpec().setTopologySpreadConstraints(ofMasternode.getSpec().getTopologySpreadConstraints());
        return job;
    }

    private int port() {
        return Ports.of(network.getSpec().chain().network()).p2p();
    }

    private String token() {
        return network.getMetadata().getUid();
    }
}
