package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.timecoin.operator.platform.kubernetes.Names;

/** Makes the Pod templates of earlier operators comparable with today's, so that a new operator restarts no Pod. */
final class EarlierTemplates {
    private EarlierTemplates() {}

    /** Evens out what newer operators add to a template. */
    static PodTemplateSpec normalized(PodTemplateSpec template, String network) {
        return new PodTemplateSpecBuilder(withoutClientTokens(template))
                .editSpec()
                .withTerminationGracePeriodSeconds(null)
                .withAffinity(HostAntiAffinity.addTo(template.getSpec().getAffinity(), network))
                .editMatchingContainer(container -> Names.CONTAINER.equals(container.getName()))
                .withTerminationMessagePolicy(null)
                .endContainer()
                .endSpec()
                .build();
    }

    /** Returns the template as an operator of 1.0.0 renders it. */
    static PodTemplateSpec withoutClientTokens(PodTemplateSpec template) {
        return new PodTemplateSpecBuilder(template)
                .editSpec()
                .removeMatchingFromVolumes(volume -> RpcVolumes.CLIENT_TOKENS.equals(volume.getName()))
                .editMatchingContainer(container -> Names.CONTAINER.equals(container.getName()))
                .removeMatchingFromVolumeMounts(mount -> RpcVolumes.CLIENT_TOKENS.equals(mount.getName()))
                .endContainer()
                .endSpec()
                .build();
    }
}
