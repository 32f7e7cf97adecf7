package io.timecoin.operator.controller.storage;

import static java.util.Objects.requireNonNull;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and writes the sizes of claims. */
final class ClaimSizes {
    private static final String STORAGE = "storage";

    private ClaimSizes() {}

    static Quantity requested(PersistentVolumeClaim claim) {
        return requireNonNull(claim.getSpec().getResources().getRequests().get(STORAGE), "a claim asks for storage");
    }

    /** Returns the claim's capacity, or its request until it is bound. */
    static Quantity capacity(PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getStatus())
                .map(status -> status.getCapacity())
                .map(capacity -> capacity.get(STORAGE))
                .orElseGet(() -> requested(claim));
    }

    /** Returns the size to which Kubernetes is expanding the volume; a lowered request does not always change it. */
    static Quantity allocated(PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getStatus())
                .map(status -> status.getAllocatedResources())
                .map(allocated -> allocated.get(STORAGE))
                .orElseGet(() -> requested(claim));
    }

    /** The schema allows sizes beyond a long, which count as the largest one. */
    static long bytes(Quantity size) {
        return size.getNumericalAmount().min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue();
    }

    /** Returns the size in the largest unit that divides it. */
    static Quantity of(long bytes) {
        return Stream.of("Ti", "T", "Gi", "G", "Mi", "M", "Ki", "k")
                .filter(unit -> bytes % bytesOf(unit) == 0)
                .findFirst()
                .map(unit -> new Quantity(bytes / bytesOf(unit) + unit))
                .orElseGet(() -> new Quantity(Long.toString(bytes)));
    }

    static boolean isSmaller(Quantity one, Quantity other) {
        return one.getNumericalAmount().compareTo(other.getNumericalAmount()) < 0;
    }

    private static long bytesOf(String unit) {
        return bytes(new Quantity("1" + unit));
    }
}
