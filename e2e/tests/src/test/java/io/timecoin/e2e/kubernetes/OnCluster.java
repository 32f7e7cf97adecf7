package io.timecoin.e2e.kubernetes;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks tests that need a real cluster, which they share with concurrent tests. They are skipped if no cluster is
 * available.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(ClusterExtension.class)
@ResourceLock(providers = ClusterExtension.class)
@interface OnCluster {
    /** A test that disrupts the shared cluster's node or operator must hold this lock exclusively. */
    String NODES = "nodes of the cluster";

    ClusterLayout value();
}
