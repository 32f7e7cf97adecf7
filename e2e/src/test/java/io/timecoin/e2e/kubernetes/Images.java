package io.timecoin.e2e.kubernetes;

import io.timecoin.e2e.SharedImages;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The images that the tests use, built from this checkout once for all clusters. */
final class Images {
    static final String NODE = "time-node:1.2.0";
    static final String NEXT_NODE = "time-node:1.2.1";

    /** Its nodes say that they are of another network, so that nobody shakes hands with them. */
    static final String FOREIGN_NODE = "time-node:1.2.2";

    static final String NOWHERE = "time-node:9.9.9";

    static final String OPERATOR = "time-operator:1.2.0";
    static final String NEXT_OPERATOR = "time-operator:1.2.1";

    /** Archives for a cluster that only upgrades. Every worker unpacks each of them. */
    static final List<Path> FOR_UPGRADES =
            List.of(
                    SharedImages.archive(NODE, Map.of()),
                    SharedImages.archive(NEXT_NODE, Map.of()),
                    SharedImages.archive(OPERATOR, Map.of()));

    /** Archives of the others, except the one that is nowhere. */
    static final List<Path> FOR_FAULTS =
            List.of(
                    SharedImages.archive(NEXT_OPERATOR, Map.of()),
                    SharedImages.archive(FOREIGN_NODE, Map.of("TIME_NETWORK", "Mainnet")));

    private Images() {}
}
