package io.timecoin.operator.platform.health;

import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.lang.module.ModuleDescriptor;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells a return to an earlier image from an upgrade, which the spec does not: both set {@code spec.image}. */
public record ImageOrder(TimeNetworkStatus status) {
    private static final Pattern VERSION = Pattern.compile(":v?([0-9]{1,9}(?:\\.[0-9]{1,9})+)[^/:]*$");

    /**
     * Whether both images have run, and one did so before the other first did. The history forgets its oldest rollouts,
     * so an image whose tag has a higher version never counts as the earlier one.
     */
    public boolean isEarlier(String image, String other) {
        List<String> oldestFirst =
                status.history().reversed().stream()
                        .filter(past -> past.outcome() == RolloutOutcome.COMPLETE)
                        .map(RolloutRecord::image)
                        .toList();
        int position = oldestFirst.indexOf(image);
        boolean isNewer = version(image).flatMap(own -> version(other).map(own::compareTo)).orElse(0) > 0;
        return position >= 0 && position < oldestFirst.indexOf(other) && !isNewer;
    }

    private static Optional<ModuleDescriptor.Version> version(String image) {
        Matcher tag = VERSION.matcher(image);
        return tag.find() ? Optional.of(ModuleDescriptor.Version.parse(tag.group(1))) : Optional.empty();
    }
}
