package io.timecoin.operator.controller.jobs;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.BackupSpec;
import io.timecoin.crds.v1alpha1.status.RepairStep;
import io.timecoin.operator.controller.resources.Metadata;
import io.timecoin.operator.controller.resources.RpcVolumes;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Builds Jobs that run a {@code time-node} command with a masternode's image, settings and placement. */
final class NodeJobs {
    /** Name of the backup volume in a Pod. */
    static final String BACKUPS = "backups";

    /** Placeholder masternode name for Pods that belong to no masternode. */
    private static final String NO_MASTERNODE = "backup";

    /** Deadline of a backup Job, so that a hung one cannot block the next; blocks already fetched are kept. */
    private static final Duration BACKUP_DEADLINE = Duration.ofHours(6);

    /** Length of the UID prefix that distinguishes networks of the same name. */
    private static final int UID_DIGITS = 8;

    /** Labels that mark the Pod of a masternode. */
    private static final Set<String> MASTERNODE_LABELS =
            Set.of(
                    Labels.NETWORK,
                    Labels.POOL,
                    Labels.TIER,
                    Labels.REVISION,
                    Labels.APPLICATION,
                    Labels.MANAGED_BY);

    private NodeJobs() {}

    /**
     * Builds a Job that runs with a masternode's key and volume.
     *
     * @param text the request, stored in an annotation to identify the Job
     */
    static Job repair(TimeNetwork network, String text, RepairRequest request, StatefulSet set) {
        Names names = new Names(network.getMetadata().getName());
        PodTemplateSpec template = template(set.getSpec().getTemplate(), request);
        template.getSpec()
                .getVolumes()
                .add(claim(Names.DATA_VOLUME, names.claim(request.masternode())));
        return new JobBuilder()
                .withMetadata(
                        Metadata.owned(
                                network, names.repairJob(), Labels.ofNetwork(names.network())))
                .editMetadata()
                .addToAnnotations(Labels.REPAIR, text)
                .endMetadata()
                .withNewSpec()
                .withBackoffLimit(0)
                .withTemplate(template)
                .endSpec()
                .build();
    }

    /**
     * Builds the CronJob that fetches the chain as a peer, without a masternode's key or volume. A recreated network
     * gets its own folder, so it neither extends nor deletes its predecessor's backups.
     */
    static CronJob backups(TimeNetwork network, BackupSpec spec, PodTemplateSpec pool) {
        String folder =
                "%s/%s-%s"
                        .formatted(
                                RepairRequest.BACKUPS,
                                network.getMetadata().getName(),
                                network.getMetadata().getUid().substring(0, UID_DIGITS));
        List<String> command = List.of("archive", folder, "--keep", spec.keep().toString());
        PodTemplateSpec template =
                template(
                        pool,
                        new RepairRequest(NO_MASTERNODE, command, Optional.of(spec.claimName())));
        removeVolumes(
                template.getSpec(),
                Set.of(
                        Names.DATA_VOLUME,
                        Names.KEY_VOLUME,
                        RpcVolumes.CLIENT_TOKENS,
                        RpcVolumes.TLS));
        return backupsReference(network)
                .edit()
                .withNewSpec()
                .withSchedule(spec.schedule())
                .withTimeZone("Etc/UTC")
                .withConcurrencyPolicy("Forbid")
                .withSuspend(network.getSpec().hibernated())
                .withSuccessfulJobsHistoryLimit(1)
                .withNewJobTemplate()
                .withNewSpec()
                .withBackoffLimit(1)
                .withActiveDeadlineSeconds(BACKUP_DEADLINE.toSeconds())
                .withTemplate(template)
                .endSpec()
                .endJobTemplate()
                .endSpec()
                .build();
    }

    /** Returns the CronJob with metadata only, for lookups. */
    static CronJob backupsReference(TimeNetwork network) {
        String name = network.getMetadata().getName();
        return new CronJobBuilder()
                .withMetadata(
                        Metadata.owned(network, new Names(name).backups(), Labels.ofNetwork(name)))
                .build();
    }

    /** Returns whether a Job is running, has succeeded or has failed. */
    static RepairStep step(Job job) {
        if (hasCondition(job, "Complete")) {
            return RepairStep.SUCCEEDED;
        }
        return hasCondition(job, "Failed") ? RepairStep.FAILED : RepairStep.RUNNING;
    }

    private static boolean hasCondition(Job job, String condition) {
        return job.getStatus() != null
                && job.getStatus().getConditions().stream()
                        .anyMatch(one ->
                                one.getType().equals(condition) && one.getStatus().equals("True"));
    }

    /** Returns the termination message of a Job's failed container. */
    static Optional<String> failure(List<Pod> pods) {
        return pods.stream()
                .map(Pod::getStatus)
                .flatMap(status ->
                        Stream.concat(
                                status.getInitContainerStatuses().stream(),
                                status.getContainerStatuses().stream()))
                .flatMap(container -> Stream.ofNullable(container.getState().getTerminated()))
                .filter(ended -> ended.getExitCode() != 0)
                .flatMap(ended -> Stream.ofNullable(ended.getMessage()))
                .map(String::strip)
                .findFirst();
    }

    /** Keeps the pool's custom labels but drops the network's, so that no Service or budget selects the Pod. */
    private static Map<String, String> labels(PodTemplateSpec masternode, RepairRequest request) {
        Map<String, String> labels = new TreeMap<>(masternode.getMetadata().getLabels());
        labels.keySet().removeAll(MASTERNODE_LABELS);
        labels.put(Labels.MASTERNODE, request.masternode());
        return labels;
    }

    private static PodTemplateSpec template(PodTemplateSpec masternode, RepairRequest request) {
        Container node =
                masternode.getSpec().getContainers().stream()
                        .filter(one -> Names.CONTAINER.equals(one.getName()))
                        .findFirst()
                        .orElseThrow();
        return new PodTemplateSpecBuilder(masternode)
                .editMetadata()
                .withLabels(labels(masternode, request))
                .endMetadata()
                .editSpec()
                .withRestartPolicy("Never")
                .withTerminationGracePeriodSeconds(null)
                .withTopologySpreadConstraints(List.of())
                .withContainers(container(node, request))
                .addAllToVolumes(
                        request.backups().map(name -> claim(BACKUPS, name)).stream().toList())
                .endSpec()
                .build();
    }

    private static Container container(Container node, RepairRequest request) {
        ContainerBuilder container =
                new ContainerBuilder(node)
                        .withArgs(request.command())
                        .addToArgs("--config", "/etc/time/node.yaml")
                        .withPorts(List.of())
                        .withStartupProbe(null)
                        .withLivenessProbe(null)
                        .withReadinessProbe(null)
                        .withTerminationMessagePolicy("FallbackToLogsOnError");
        if (request.backups().isPresent()) {
            container
                    .addNewVolumeMount()
                    .withName(BACKUPS)
                    .withMountPath(RepairRequest.BACKUPS)
                    .endVolumeMount();
        }
        return container.build();
    }

    private static Volume claim(String volume, String claim) {
        return new VolumeBuilder()
                .withName(volume)
                .withNewPersistentVolumeClaim()
                .withClaimName(claim)
                .endPersistentVolumeClaim()
                .build();
    }

    /** Removes the volumes, their mounts, and the init containers that mount them. */
    private static void removeVolumes(PodSpec pod, Set<String> names) {
        Predicate<VolumeMount> isGone = mount -> names.contains(mount.getName());
        pod.getVolumes().removeIf(volume -> names.contains(volume.getName()));
        pod.getInitContainers()
                .removeIf(other -> other.getVolumeMounts().stream().anyMatch(isGone));
        pod.getContainers().forEach(node -> node.getVolumeMounts().removeIf(isGone));
    }
}
