package io.timecoin.timenet.kubernetes;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.operator.platform.kubernetes.TolerantJson;
import io.timecoin.timenet.kubernetes.CredentialPlugin.ClientCertificate;
import io.timecoin.timenet.kubernetes.CredentialPlugin.Credential;
import java.util.Optional;

/**
 * The current context of a kubeconfig, before any login.
 *
 * @param plugin supplies the credentials, if {@code config} has none
 */
record Kubeconfig(Config config, Optional<CredentialPlugin> plugin) {
    /**
     * Logs in, and returns a client that the caller must close.
     *
     * @throws CommandException if the login plugin fails
     */
    KubernetesClient connect(CliContext context) {
        // The JDK's own TLS is slow in a short-lived JVM.
        AmazonCorrettoCryptoProvider.install();
        KubernetesClientBuilder client =
                new KubernetesClientBuilder().withKubernetesSerialization(TolerantJson.serialization());
        if (plugin.isEmpty()) {
            return client.withConfig(config).build();
        }
        Credential first = plugin.get().run(context.terminal());
        PluginLogin login = new PluginLogin(first, () -> plugin.get().run(context.terminal()), context.clock());
        return client.withConfig(first.certificate().map(this::configWith).orElse(config))
                .withHttpClientBuilderConsumer(
                        http -> http.addOrReplaceInterceptor(TokenRefreshInterceptor.NAME, login))
                .build();
    }

    private Config configWith(ClientCertificate certificate) {
        return new ConfigBuilder(config)
                .withClientCertData(certificate.chain())
                .withClientKeyData(certificate.key())
                .withClientKeyAlgo(certificate.algorithm())
                .build();
    }
}
