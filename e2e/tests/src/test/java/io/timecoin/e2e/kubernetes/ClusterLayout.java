package io.timecoin.e2e.kubernetes;

import java.util.List;
import java.util.Optional;

/**
 * The cluster layouts that tests can request. {@value #VARIABLE} lists the providers that a run may use, such as {@code
 * source,kind}.
 */
enum ClusterLayout {
    /** One node, shared by all tests of a run. */
    ONE_NODE,
    /** A control plane and three workers in three zones. */
    THREE_ZONES;

    static final String VARIABLE = "E2E_CLUSTERS";

    /** Values of {@code timenet --on}, in order of preference. */
    private List<String> providers() {
        return switch (this) {
            case ONE_NODE -> List.of("source", "kind");
            case THREE_ZONES -> List.of("kind");
        };
    }

    /** The provider of such a cluster in this run; empty if there is none. */
    Optional<String> provider() {
        List<String> allowed = List.of(System.getenv().getOrDefault(VARIABLE, "").split(",", -1));
        return providers().stream().filter(allowed::contains).findFirst();
    }

    /** The reason to skip tests when there is no provider. */
    String skipReason() {
        return "no cluster: set %s to %s; see e2e/tests/README.md"
                .formatted(VARIABLE, String.join(" or ", providers()));
    }
}
