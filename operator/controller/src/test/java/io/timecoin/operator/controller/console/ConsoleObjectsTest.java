package io.timecoin.operator.controller.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Probe;
import io.timecoin.console.Console;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.controller.StubApi;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.platform.kubernetes.Names;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ConsoleObjectsTest {
    @AutoClose private final StubApi api = new StubApi();
    private final Applier applier = api.applier("console: {enabled: true}");
    private final TimeNetwork network = applier.network();
    private final ConsoleObjects objects = new ConsoleObjects(network, ConsoleObjects.service(network));

    ConsoleObjectsTest() throws IOException {}

    @Test
    void theConsolePassesItsProbesWhileItCannotReadTheNetwork() throws Exception {
        Container container =
                objects.deployment(
                                "time-operator:1",
                                objects.credentials(Map.of()),
                                new ConsolePlacement(network.getSpec(), Optional.empty()))
                        .getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst();
        KubernetesConsoleBackend backend = new KubernetesConsoleBackend(applier.client(), "chain", Names.of(network));

        try (Console console = Console.start(backend, 0, Console.newKey(), Clock.systemUTC());
                HttpClient kubelet = HttpClient.newHttpClient()) {
            for (Probe probe : List.of(container.getStartupProbe(), container.getLivenessProbe())) {
                HttpRequest request =
                        HttpRequest.newBuilder(console.address().resolve(probe.getHttpGet().getPath())).build();

                assertThat(kubelet.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
            }
        }
    }

    @Test
    void reloaderIgnoresWhatTheOperatorRewrites() {
        assertThat(List.<HasMetadata>of(objects.credentials(Map.of()), objects.requests()))
                .map(object -> object.getMetadata().getAnnotations().get("reloader.stakater.com/ignore"))
                .containsOnly("true");
    }
}
