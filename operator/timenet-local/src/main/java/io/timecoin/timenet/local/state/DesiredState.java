package io.timecoin.timenet.local.state;

import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.operator.platform.Registrar;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.DeregistrationChecks;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.timenet.local.process.RevisionStore;
import io.timecoin.timenet.state.NetworkFolder;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores a local network's desired state and, like an API server, increments its generation on each change. */
public record DesiredState(CliContext context, NetworkFolder network) {
    /**
     * Stores the network if its spec, or an annotation that the supervisor reads, has changed.
     *
     * @return whether it changed
     */
    public boolean store(TimeNetwork wanted) {
        Optional<TimeNetwork> old = network.desired();
        boolean changed =
                old.isEmpty() || !sameSpec(old.get(), wanted) || !requests(old.get()).equals(requests(wanted));
        if (changed) {
            // Only the spec that names a revision can supply its fields.
            old.ifPresent(known -> new RevisionStore(network).addFields(known.getSpec()));
            wanted.getMetadata().setName(network.name());
            wanted.getMetadata().setGeneration(old.map(DesiredState::generation).orElse(0L) + 1);
            wanted.getMetadata()
                    .setCreationTimestamp(
                            old.map(known -> known.getMetadata().getCreationTimestamp())
                                    .orElseGet(() ->
                                            context.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString()));
            network.setDesired(wanted);
        }
        return changed;
    }

    private static List<String> requests(TimeNetwork network) {
        return Stream.of(
                        AbortAnnotation.ANNOTATION,
                        DeregistrationChecks.FORCE,
                        Promotions.ANNOTATION,
                        Registrar.REPLACE_COLLATERAL)
                .map(key -> network.getMetadata().getAnnotations().getOrDefault(key, ""))
                .toList();
    }

    /** Returns the generation, or 0 if there is none. */
    static long generation(TimeNetwork network) {
        return Objects.requireNonNullElse(network.getMetadata().getGeneration(), 0L);
    }

    public static boolean sameSpec(TimeNetwork one, TimeNetwork other) {
        return TimeNetworkCodec.toTree(one).path("spec").equals(TimeNetworkCodec.toTree(other).path("spec"));
    }
}
