package io.timecoin.operator.platform.kubernetes;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.timecoin.crds.v1alpha1.spec.ObjectStoreSpec;
import io.timecoin.crds.v1alpha1.spec.ProxySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives one container of a Pod access to an object store. */
public record StoreAccess(ObjectStoreSpec spec) {
    private static final List<String> CREDENTIALS = List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY");
    private static final String SESSION_TOKEN = "AWS_SESSION_TOKEN";
    private static final String USERNAME = "username";
    private static final String PASSWORD = "password";
    private static final String CA_VOLUME = "object-store-ca";
    private static final String CA_DIRECTORY = "/etc/time/object-store";
    private static final String CA_ENTRY = "ca.crt";

    /**
     * Prepares the Pod, and returns the only container that gets the Secrets.
     *
     * @param transfer a container that runs a command of the operator's image, still without the store's options
     */
    public Container grant(PodSpec pod, ContainerBuilder transfer) {
        transfer.addToArgs(StoreOptions.URL, spec.url());
        if (spec.endpoint() != null) {
            transfer.addToArgs(StoreOptions.ENDPOINT, spec.endpoint());
        }
        if (spec.region() != null) {
            transfer.addToArgs(StoreOptions.REGION, spec.region());
        }
        if (spec.forcePathStyle() != null) {
            transfer.addToArgs(StoreOptions.FORCE_PATH_STYLE, spec.forcePathStyle().toString());
        }
        if (spec.proxy() != null) {
            transfer.addToArgs(StoreOptions.PROXY, spec.proxy().url());
        }
        String proxySecret = proxySecret();
        if (proxySecret != null) {
            transfer.addToEnv(
                    variable(StoreOptions.PROXY_USERNAME, proxySecret, USERNAME, false),
                    variable(StoreOptions.PROXY_PASSWORD, proxySecret, PASSWORD, false));
        }
        if (spec.credentialsSecret() != null) {
            transfer.addAllToEnv(credentials(spec.credentialsSecret()));
        }
        if (spec.caSecret() != null) {
            pod.getVolumes().add(caVolume(spec.caSecret()));
            transfer.addToArgs(StoreOptions.CA, CA_DIRECTORY + "/" + CA_ENTRY)
                    .addNewVolumeMount()
                    .withName(CA_VOLUME)
                    .withMountPath(CA_DIRECTORY)
                    .withReadOnly(true)
                    .endVolumeMount();
        }
        if (spec.serviceAccountName() != null) {
            pod.setServiceAccountName(spec.serviceAccountName());
        }
        return transfer.build();
    }

    private @Nullable String proxySecret() {
        ProxySpec proxy = spec.proxy();
        return proxy == null ? null : proxy.credentialsSecret();
    }

    private static List<EnvVar> credentials(String secret) {
        List<EnvVar> variables = new ArrayList<>();
        CREDENTIALS.forEach(key -> variables.add(variable(key, secret, key, false)));
        variables.add(variable(SESSION_TOKEN, secret, SESSION_TOKEN, true));
        // The client must never fall back to the identity of the host.
        variables.add(new EnvVar("AWS_EC2_METADATA_DISABLED", "true", null));
        return variables;
    }

    private static EnvVar variable(String name, String secret, String key, boolean isOptional) {
        return new EnvVarBuilder()
                .withName(name)
                .withNewValueFrom()
                .withNewSecretKeyRef(key, secret, isOptional)
                .endValueFrom()
                .build();
    }

    /** Mounts one entry, because the Secret of an issued certificate also has its private key. */
    private static Volume caVolume(String secret) {
        return new VolumeBuilder()
                .withName(CA_VOLUME)
                .withNewSecret()
                .withSecretName(secret)
                .addNewItem()
                .withKey(CA_ENTRY)
                .withPath(CA_ENTRY)
                .endItem()
                .endSecret()
                .build();
    }

    /**
     * Returns the Secrets without which the container cannot start.
     *
     * @param field the path of the store in the spec
     */
    public List<NeededSecret> secrets(String field) {
        return Stream.of(
                        NeededSecret.of(spec.credentialsSecret(), CREDENTIALS, field + ".credentialsSecret"),
                        NeededSecret.of(spec.caSecret(), List.of(CA_ENTRY), field + ".caSecret"),
                        NeededSecret.of(proxySecret(), List.of(USERNAME, PASSWORD), field + ".proxy.credentialsSecret"))
                .flatMap(Optional::stream)
                .toList();
    }
}
