package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.TlsSpec;
import io.timecoin.node.settings.Setting;
import io.timecoin.operator.platform.kubernetes.Names;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the volumes for the RPC Secrets. They are mounted at the node's default paths, so no setting names them. */
public final class RpcVolumes {
    /** Volume with the client tokens. */
    public static final String CLIENT_TOKENS = "time-rpc-clients";

    /** Volume with the TLS certificate and its key. */
    public static final String TLS = "time-rpc-tls";

    private RpcVolumes() {}

    /** Whether the nodes of this template serve TLS. */
    public static boolean hasCertificate(PodTemplateSpec template) {
        return template.getSpec().getVolumes().stream().anyMatch(volume -> TLS.equals(volume.getName()));
    }

    static List<Volume> volumes(TimeNetwork network) {
        List<Volume> volumes = new ArrayList<>();
        Volume tokens = secret(CLIENT_TOKENS, Names.of(network).rpcClientSecret());
        // A masternode must be able to start while somebody replaces this Secret.
        tokens.getSecret().setOptional(true);
        volumes.add(tokens);
        TlsSpec tls = network.getSpec().rpc().tls();
        if (tls != null) {
            volumes.add(secret(TLS, tls.secretName()));
        }
        return volumes;
    }

    static List<VolumeMount> mounts(TimeNetwork network) {
        List<VolumeMount> mounts = new ArrayList<>();
        mounts.add(NodeContainer.mount(CLIENT_TOKENS, Setting.RPC_CLIENT_TOKEN_DIR.standard()));
        if (network.getSpec().rpc().tls() != null) {
            Path certificate = Path.of(Setting.RPC_TLS_CERT_FILE.standard());
            mounts.add(NodeContainer.mount(TLS, String.valueOf(certificate.getParent())));
        }
        return mounts;
    }

    private static Volume secret(String volume, String secret) {
        return new VolumeBuilder()
                .withName(volume)
                .withNewSecret()
                .withSecretName(secret)
                .withDefaultMode(PodTemplate.KEY_MODE)
                .endSecret()
                .build();
    }
}
