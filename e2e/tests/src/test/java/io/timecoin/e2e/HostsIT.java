package io.timecoin.e2e;

import static io.timecoin.e2e.HostPackages.NEXT;
import static io.timecoin.e2e.HostPackages.RELEASED;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.status.NodeStatus;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the release's Debian package on hosts with systemd. */
@Order(8)
class HostsIT {
    /** Missed slots depend on timing, so they are checked only on an idle machine. */
    private static final boolean IS_IDLE = Boolean.getBoolean("machine.idle");

    /** The package life cycle: four hosts are upgraded while the chain runs, then one is downgraded and leaves. */
    @Test
    void hostsAreUpgradedOneAfterTheOtherWhileBlocksCome(@TempDir Path own) throws IOException {
        Path packages = HostPackages.create(own);

        try (HostNetwork network = new HostNetwork()) {
            network.start(packages, RELEASED);
            network.awaitSchedule();
            long missed = network.missedSlots();
            for (Host host : network.hosts()) {
                NodeStatus before = host.status().orElseThrow();
                host.install(NEXT);
                network.awaitBack(host, before);
                assertThat(host.starts()).as("starts of the node of %s", host.name()).isEqualTo(2);
                network.awaitBlock();
            }
            if (IS_IDLE) {
                assertThat(network.missedSlots()).isEqualTo(missed);
            }

            Host left = network.hosts().getLast();
            NodeStatus before = left.status().orElseThrow();
            left.install(RELEASED);
            network.awaitBack(left, before);
            long starts = left.starts();
            left.installWithoutRestarts(NEXT);
            assertThat(left.starts()).as("starts under a forbidding policy-rc.d").isEqualTo(starts);
            left.run("apt-get", "purge", "--yes", "time-node");

            assertThat(left.run("ls", "/etc/time", "/var/lib/time")).contains("key.pem", "node.yaml", "chain");
        }
    }
}
