package io.timecoin.operator.controller;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.EndpointSpec;
import io.timecoin.crds.v1alpha1.spec.ServiceSpec;
import io.timecoin.crds.v1alpha1.spec.ServiceType;
import io.timecoin.operator.controller.apply.IncidentException;
import io.timecoin.operator.controller.identity.Provenance;
import io.timecoin.operator.controller.observe.ClusterView;
import io.timecoin.operator.controller.resources.RevisionContent;
import io.timecoin.operator.controller.resources.RpcVolumes;
import io.timecoin.operator.rollout.status.ConditionReason;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the RPC tokens of a network with strict defaults from leaving the cluster in clear text. */
record RpcExposure(TimeNetwork network, ClusterView cluster, Provenance provenance) {
    /** Refuses a spec that exposes the RPC port without TLS. The Service and the Pods then stay as they are. */
    void requireTls() throws IncidentException {
        if (needsTls() && rpc().tls() == null) {
            throw new IncidentException(
                    ConditionReason.SPEC_UNSAFE,
                    "spec.rpc.service of type %s would take RPC tokens in clear text from outside the cluster: set spec.rpc.tls, or spec.rpc.tlsOffloaded if a load balancer or proxy in front of it terminates TLS"
                            .formatted(TimeNetworkCodec.text(rpc().service().type())));
        }
    }

    /**
     * Returns the RPC Service to apply. One edit may both expose it and add the certificate, whose rollout takes time
     * and may be rolled back, so the Service stays internal until then. An exposed one keeps its address.
     *
     * @param stable the revision that a rollback would return to; empty during the first start
     */
    ServiceSpec service(Optional<RevisionContent> stable) {
        Stream<PodTemplateSpec> templates =
                Stream.concat(
                        stable.stream().flatMap(revision -> revision.pools().values().stream()),
                        cluster.all(StatefulSet.class).stream().map(set -> set.getSpec().getTemplate()));
        return !needsTls() || isExposed() || templates.allMatch(RpcVolumes::hasCertificate)
                ? rpc().service()
                : ServiceSpec.DEFAULT;
    }

    private boolean needsTls() {
        return provenance.isStrict() && rpc().service().type() != ServiceType.CLUSTER_IP && !rpc().tlsOffloaded();
    }

    private boolean isExposed() {
        return cluster.find(Service.class, cluster.names().rpcService())
                .filter(live -> !TimeNetworkCodec.text(ServiceType.CLUSTER_IP).equals(live.getSpec().getType()))
                .isPresent();
    }

    private EndpointSpec rpc() {
        return network.getSpec().rpc();
    }
}
