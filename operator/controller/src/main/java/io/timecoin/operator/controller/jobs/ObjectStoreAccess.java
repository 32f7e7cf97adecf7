package io.timecoin.operator.controller.jobs;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.timecoin.crds.v1alpha1.spec.ObjectStoreSpec;
import io.timecoin.crds.v1alpha1.spec.ProxySpec;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.objectstore.ObjectStoreCommand;
import io.timecoin.operator.controller.observe.OptionalReads;
import io.timecoin.operator.platform.kubernetes.SecretEntries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives a Job access to an object store, and checks the objects that this needs. */
record ObjectStoreAccess(ObjectStoreSpec spec) {
    /** Explains why no Job can reach the store. */
    static final String IMAGE_UNKNOWN =
            "the operator cannot read its own Pod, whose image transfers backups: apply its manifests again";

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
     * @param transfer a container that runs an {@link ObjectStoreCommand}, still without the store's options
     */
    Container grant(PodSpec pod, ContainerBuilder transfer) {
        transfer.addToArgs(ObjectStoreCommand.URL, spec.url());
        if (spec.endpoint() != null) {
            transfer.addToArgs(ObjectStoreCommand.ENDPOINT, spec.endpoint());
        }
        if (spec.region() != null) {
            transfer.addToArgs(ObjectStoreCommand.REGION, spec.region());
        }
        if (spec.forcePathStyle() != null) {
            transfer.addToArgs(ObjectStoreCommand.FORCE_PATH_STYLE, spec.forcePathStyle().toString());
        }
        if (spec.proxy() != null) {
            transfer.addToArgs(ObjectStoreCommand.PROXY, spec.proxy().url());
        }
        String proxySecret = proxySecret();
        if (proxySecret != null) {
            transfer.addToEnv(
                    variable(ObjectStoreCommand.PROXY_USERNAME, proxySecret, USERNAME, false),
                    variable(ObjectStoreCommand.PROXY_PASSWORD, proxySecret, PASSWORD, false));
        }
        if (spec.credentialsSecret() != null) {
            transfer.addAllToEnv(credentials(spec.credentialsSecret()));
        }
        if (spec.caSecret() != null) {
            pod.getVolumes().add(caVolume(spec.caSecret()));
            transfer.addToArgs(ObjectStoreCommand.CA, CA_DIRECTORY + "/" + CA_ENTRY)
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
     * Returns what is missing, for lack of which a Job would wait instead of failing.
     *
     * @param field the path of the store in the spec
     */
    Optional<String> findMissing(Applier applier, String field) {
        return missingEntry(applier, spec.credentialsSecret(), CREDENTIALS, field + ".credentialsSecret")
                .or(() -> missingEntry(applier, spec.caSecret(), List.of(CA_ENTRY), field + ".caSecret"))
                .or(() ->
                        missingEntry(
                                applier,
                                proxySecret(),
                                List.of(USERNAME, PASSWORD),
                                field + ".proxy.credentialsSecret"))
                .or(() -> OptionalReads.unlessForbidden(() -> missingAccount(applier, field)));
    }

    private static Optional<String> missingEntry(
            Applier applier, @Nullable String name, List<String> entries, String field) {
        if (name == null) {
            return Optional.empty();
        }
        Optional<Secret> secret = applier.read(Secret.class, name);
        if (secret.isEmpty()) {
            return Optional.of(
                    "there is no Secret %s: create it with %s, or correct %s"
                            .formatted(name, String.join(" and ", entries), field));
        }
        return entries.stream()
                .filter(entry -> SecretEntries.find(secret.get(), entry).orElse("").isBlank())
                .findFirst()
                .map(entry -> "Secret %s has no %s: add it, or correct %s".formatted(name, entry, field));
    }

    private Optional<String> missingAccount(Applier applier, String field) {
        return Optional.ofNullable(spec.serviceAccountName())
                .filter(name -> applier.read(ServiceAccount.class, name).isEmpty())
                .map(name ->
                        "there is no ServiceAccount %s: create it, or correct %s.serviceAccountName"
                                .formatted(name, field));
    }

    /** Returns a text that changes whenever one of the Secrets does. */
    String secretVersions(Applier applier) {
        return Stream.of(spec.credentialsSecret(), spec.caSecret(), proxySecret())
                .flatMap(Stream::ofNullable)
                .flatMap(name -> applier.read(Secret.class, name).stream())
                .map(secret -> secret.getMetadata().getResourceVersion())
                .collect(Collectors.joining(","));
    }
}
