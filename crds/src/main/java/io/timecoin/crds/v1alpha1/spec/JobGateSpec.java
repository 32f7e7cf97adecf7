package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.timecoin.crds.v1alpha1.ApiBlock;

/** Names the user's own check of a rollout. */
@ApiBlock
public record JobGateSpec(
        @JsonPropertyDescription(
                        "CronJob in the namespace of the network, usually a suspended one, whose Job template is run. Its first container gets TIME_RPC_URL and TIME_RPC_TOKEN.")
                @Required
                @Size(min = 1, max = 52)
                String cronJob) {

    public JobGateSpec {
        requireNonNull(cronJob, "rollout.gates.job.cronJob");
    }
}
