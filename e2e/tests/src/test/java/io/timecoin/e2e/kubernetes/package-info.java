/** Networks on real Kubernetes clusters: installation from {@code manifests/}, upgrades, faults and deletion. */
@NullMarked
package io.timecoin.e2e.kubernetes;

import org.jspecify.annotations.NullMarked;
