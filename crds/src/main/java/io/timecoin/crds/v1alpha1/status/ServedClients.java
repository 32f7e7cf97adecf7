package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.List;

/** What a pool has served to clients on the stable revision, and so must serve after a change. */
@ApiBlock
public record ServedClients(
        @JsonPropertyDescription("Name of the pool.") @Required String pool,
        @JsonPropertyDescription("Whether it has accepted a client token.") boolean acceptsToken,
        @JsonPropertyDescription("The wallet's methods that it has not served.") List<String> unserved) {

    public ServedClients {
        requireNonNull(pool, "status.rollout.clients[].pool");
        unserved = unserved == null ? List.of() : List.copyOf(unserved);
    }
}
