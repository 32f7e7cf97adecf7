package io.timecoin.e2e;

import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The release's Debian package and a copy with a later version number, at the paths where a {@link Host} sees them. */
final class HostPackages {
    static final String RELEASED = Host.GIVEN + "time-node.deb";
    static final String NEXT = Host.GIVEN + "next.deb";

    private HostPackages() {}

    /** Writes both into a new directory for the hosts to mount. Skips the test if this machine cannot run hosts. */
    static Path create(Path parent) throws IOException {
        assumeThat(Host.missing()).as("what hosts of a test need, and this machine lacks").isEmpty();
        Path packages = Files.createDirectories(parent.resolve("packages"));
        Files.copy(CurrentRelease.get().file(".deb"), packages.resolve("time-node.deb"));
        Command.run(
                "sh",
                "-ec",
                """
                cd "$0"; cp time-node.deb "$1"; mkdir control; cd control
                ar x ../time-node.deb control.tar.gz; tar -xzf control.tar.gz; rm control.tar.gz
                sed -i "s/^Version: .*/Version: $2/" control; tar -czf control.tar.gz ./*; ar r "../$1" control.tar.gz
                """,
                packages.toString(),
                "next.deb",
                "1.8.1");
        return packages;
    }
}
