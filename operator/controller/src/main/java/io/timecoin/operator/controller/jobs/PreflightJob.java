package io.timecoin.operator.controller.jobs;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.controller.apply.DesiredObject;
import io.timecoin.operator.controller.resources.Metadata;
import io.timecoin.operator.controller.resources.NodeContainer;
import io.timecoin.operator.platform.ConfigCheck;
import io.timecoin.operator.platform.kubernetes.Names;
import java.util.List;
import java.util.Set;

/** Builds the Job in which a pool's new image checks its settings. */
final class PreflightJob {
    /** The image may be anything and ignore its arguments, so it gets no key, claim or other volume of the pool. */
    private static final Set<String> VOLUMES = Set.of(Names.SETTINGS_VOLUME, Names.TMP_VOLUME);

    /**
     * Kubernetes ends the Job this many seconds after the time that a pull may take, and deletes it after as many
     * again. That only matters if the operator is not there to delete it.
     */
    private static final int MARGIN_SECONDS = 180;

    private PreflightJob() {}

    /**
     * Builds the Job for a pool's Pod template. Pools whose checks are identical get equal Jobs.
     *
     * @param attempt distinguishes this preflight from earlier ones of the same template
     */
    static Job of(TimeNetwork network, PodTemplateSpec pool, String attempt) {
        return of(
                network, pool, attempt, NodeContainer.withSmallRequests(NodeJobs.node(pool.getSpec()).getResources()));
    }

    /** Builds the Job with the pool's own resources, which any LimitRange admits that admits its masternodes. */
    static Job withPoolResources(TimeNetwork network, PodTemplateSpec pool, String attempt) {
        return of(network, pool, attempt, NodeJobs.node(pool.getSpec()).getResources());
    }

    private static Job of(TimeNetwork network, PodTemplateSpec pool, String attempt, ResourceRequirements resources) {
        PodTemplateSpec template = template(pool, resources);
        String name = Names.of(network).preflightJob(DesiredObject.hashOf(List.of(attempt, template)));
        return new JobBuilder()
                .withMetadata(Metadata.owned(network, name))
                .withNewSpec()
                .withBackoffLimit(0)
                .withActiveDeadlineSeconds(
                        network.getSpec().rollout().progressDeadline().duration().toSeconds() + MARGIN_SECONDS)
                .withTtlSecondsAfterFinished(MARGIN_SECONDS)
                .withTemplate(template)
                .endSpec()
                .build();
    }

    /** Without the pool's priority class, the check preempts no Pod. */
    private static PodTemplateSpec template(PodTemplateSpec pool, ResourceRequirements resources) {
        return NodeJobs.runningOnce(
                        NodeJobs.besideMasternodes(pool),
                        "preflight",
                        container(NodeJobs.node(pool.getSpec()), resources))
                .editSpec()
                .withAutomountServiceAccountToken(false)
                .withPriorityClassName(null)
                .withInitContainers(List.of())
                .removeMatchingFromVolumes(volume -> !VOLUMES.contains(volume.getName()))
                .endSpec()
                .build();
    }

    private static Container container(Container node, ResourceRequirements resources) {
        String settings = NodeJobs.mount(node, Names.SETTINGS_VOLUME).getMountPath();
        return NodeJobs.command(node, ConfigCheck.arguments(settings))
                .withResources(resources)
                .removeMatchingFromVolumeMounts(mount -> !VOLUMES.contains(mount.getName()))
                .build();
    }
}
