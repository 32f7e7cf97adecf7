package io.timecoin.e2e.kubernetes;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Tests that need a whole cluster, which they share with others that run beside them. Skipped where there is none to be
 * had.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(ClusterExtension.class)
@ResourceLock(value = OnCluster.NODES, mode = ResourceAccessMode.READ)
@interface OnCluster {
    /** Who takes a node or the operator away from everybody has this lock alone. */
    String NODES = "nodes of the cluster";

    ClusterLayout value();
}
