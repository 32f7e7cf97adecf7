package io.timecoin.e2e.kubernetes;

import io.timecoin.e2e.SharedImages;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The images that the tests use, built from this checkout once for all clusters. */
final class Images {
    static final String NODE = "time-node:1.8.0";
    static final String NEXT_NODE = "time-node:1.8.1";

    /** Its nodes claim to belong to another network, so all their handshakes fail. */
    static final String FOREIGN_NODE = "time-node:1.8.2";

    static final String NOWHERE = "time-node:9.9.9";

    /** Archives for a cluster that only upgrades. Every worker unpacks each of them. */
    static final List<Path> FOR_UPGRADES =
            Stream.concat(SharedImages.productArchives().stream(), Stream.of(SharedImages.archive(NEXT_NODE, Map.of())))
                    .toList();

    static final List<Path> FOR_FAULTS = List.of(SharedImages.archive(FOREIGN_NODE, Map.of("TIME_NETWORK", "Mainnet")));

    private Images() {}
}
