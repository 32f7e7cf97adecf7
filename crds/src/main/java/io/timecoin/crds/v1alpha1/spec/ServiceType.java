package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The Kubernetes Service type. */
public enum ServiceType {
    /** Reachable only inside the cluster. */
    @JsonProperty("ClusterIP")
    CLUSTER_IP,

    /** Also reachable on a port of each host. */
    @JsonProperty("NodePort")
    NODE_PORT,

    /** Also reachable through an external load balancer. */
    @JsonProperty("LoadBalancer")
    LOAD_BALANCER
}
