package io.timecoin.timenet.state;

import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.PortClaim;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Finds unused ports. */
public final class FreePorts {
    /** Tests in one JVM run one at a time, so only the latest needs its ports. */
    private static final AtomicReference<@Nullable PortClaim> LATEST = new AtomicReference<>();

    private FreePorts() {}

    /** A block that neither an outgoing connection nor a test in another process takes until the next call. */
    public static PortBlock block() {
        PortClaim claim = PortClaim.any(PortBlock.SLOTS);
        Optional.ofNullable(LATEST.getAndSet(claim)).ifPresent(PortClaim::close);
        return claim.block();
    }
}
