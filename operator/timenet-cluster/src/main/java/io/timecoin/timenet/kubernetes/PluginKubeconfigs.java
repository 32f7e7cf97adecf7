package io.timecoin.timenet.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Context;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.timecoin.cli.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Loads a kubeconfig whose user logs in with a plugin, without running that. */
final class PluginKubeconfigs {
    /** The extension of a cluster that holds its settings for the plugin. */
    private static final String EXTENSION = "client.authentication.k8s.io/exec";

    private PluginKubeconfigs() {}

    /**
     * Loads the current context of these files, the first of which has precedence. Empty if its user needs no plugin.
     */
    static Optional<Kubeconfig> read(List<Path> files) {
        var parsed =
                files.stream()
                        .map(Path::toFile)
                        .filter(file -> file.isFile() && file.length() > 0)
                        .map(Kubeconfigs::parse)
                        .toArray(io.fabric8.kubernetes.api.model.Config[]::new);
        // Merging would run the plugin.
        Map<String, Optional<ExecConfig>> plugins = new HashMap<>();
        for (NamedAuthInfo user :
                Stream.of(parsed).flatMap(file -> Kubeconfigs.listed(file.getUsers()).stream()).toList()) {
            if (user.getUser() != null) {
                plugins.putIfAbsent(user.getName(), pluginOf(user.getUser()));
                user.getUser().setExec(null);
            }
        }
        Config config = Config.empty();
        KubeConfigUtils.merge(config, null, parsed);
        if (config.getCurrentContext() == null) {
            return Optional.empty();
        }
        Context context = config.getCurrentContext().getContext();
        Optional<ExecConfig> exec = plugins.getOrDefault(context.getUser(), Optional.empty());
        if (exec.isEmpty()) {
            return Optional.empty();
        }
        Optional<NamedCluster> cluster =
                Stream.of(parsed)
                        .flatMap(file -> Kubeconfigs.listed(file.getClusters()).stream())
                        .filter(one -> Objects.equals(one.getName(), context.getCluster()) && one.getCluster() != null)
                        .findFirst();
        Path folder = config.getFileWithAuthInfo().toPath().toAbsolutePath().resolveSibling("");
        CredentialPlugin plugin = new CredentialPlugin(exec.get(), folder, clusterInfo(config, cluster));
        Config.configFromSysPropsOrEnvVars(config);
        return Optional.of(new Kubeconfig(config, Optional.of(plugin)));
    }

    /** A user with credentials of its own needs no plugin, for kubectl either. */
    private static Optional<ExecConfig> pluginOf(AuthInfo user) {
        boolean hasCredentials =
                Stream.of(user.getToken(), user.getPassword(), user.getClientKey(), user.getClientKeyData())
                        .anyMatch(value -> value != null && !value.isEmpty());
        return Optional.ofNullable(user.getExec()).filter(exec -> exec.getCommand() != null && !hasCredentials);
    }

    private static JsonNode clusterInfo(Config config, Optional<NamedCluster> named) {
        ObjectMapper json = new ObjectMapper();
        ObjectNode info = json.createObjectNode();
        named.map(NamedCluster::getCluster)
                .ifPresent(cluster -> {
                    info.put("server", cluster.getServer())
                            .put("tls-server-name", cluster.getTlsServerName())
                            .put("insecure-skip-tls-verify", cluster.getInsecureSkipTlsVerify())
                            .put("certificate-authority-data", authority(config).orElse(null))
                            .put("proxy-url", cluster.getProxyUrl());
                    Kubeconfigs.listed(cluster.getExtensions()).stream()
                            .filter(extension -> EXTENSION.equals(extension.getName()))
                            .forEach(extension -> info.set("config", json.valueToTree(extension.getExtension())));
                });
        return info.removeNulls();
    }

    /** Returns the cluster's CA certificates in Base64, also if the kubeconfig names a file. */
    private static Optional<String> authority(Config config) {
        if (config.getCaCertData() != null || config.getCaCertFile() == null) {
            return Optional.ofNullable(config.getCaCertData());
        }
        try {
            return Optional.of(Base64.getEncoder().encodeToString(Files.readAllBytes(Path.of(config.getCaCertFile()))));
        } catch (IOException e) {
            throw CommandException.badInput(
                    "the kubeconfig's certificate-authority %s cannot be read; correct its path or permissions"
                            .formatted(config.getCaCertFile()));
        }
    }
}
