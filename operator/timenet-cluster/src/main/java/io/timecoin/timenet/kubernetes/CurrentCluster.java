package io.timecoin.timenet.kubernetes;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.timecoin.api.text.Secrets;
import io.timecoin.cli.context.CliContext;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The cluster of the current kubeconfig context. It may be shared, so cluster-wide objects change only on request.
 *
 * @param installing whether the user passed {@code --install}
 * @param registry the registry for images whose names include none
 */
public record CurrentCluster(boolean installing, Optional<String> registry) implements Cluster {
    @Override
    public String description() {
        Config config = config();
        return "cluster %s (%s)"
                .formatted(config.getCurrentContext().getName(), Secrets.maskUrls(config.getMasterUrl()));
    }

    @Override
    public String option() {
        return "current";
    }

    @Override
    public void start() {}

    @Override
    public Config config() {
        return Kubeconfigs.current().config();
    }

    @Override
    public KubernetesClient connect(CliContext context) {
        return Kubeconfigs.current().connect(context);
    }

    @Override
    public String kubectlHint() {
        return "";
    }

    @Override
    public boolean mayInstall() {
        return installing;
    }

    @Override
    public boolean acceptsArchives() {
        return false;
    }

    @Override
    public void load(Path archive) {
        throw new UnsupportedOperationException("the current cluster pulls its images from a registry");
    }

    @Override
    public String kubectl(String... arguments) {
        return Kubeconfigs.KUBECTL.run(arguments);
    }
}
