package io.timecoin.operator.controller;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.timecoin.console.Console;
import io.timecoin.operator.controller.console.ConsoleSettings;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.Optional;

/** Starts the process in its role: as the operator or, in a console Pod, as the console of one network. */
@Singleton
final class ProcessRole {
    private final Provider<Operator> operator;
    private final Provider<WatchedNamespaces> namespaces;
    private final Leadership leadership;
    private final KubernetesClient client;
    private Runnable stop = () -> {};

    ProcessRole(
            Provider<Operator> operator,
            Provider<WatchedNamespaces> namespaces,
            Leadership leadership,
            KubernetesClient client) {
        this.operator = operator;
        this.namespaces = namespaces;
        this.leadership = leadership;
        this.client = client;
    }

    void start(@Observes StartupEvent event) throws IOException {
        Optional<ConsoleSettings> console = ConsoleSettings.of(System.getenv());
        if (console.isPresent()) {
            Console served = console.get().serve(client);
            stop = served::close;
        } else {
            Operator started = operator.get();
            WatchedNamespaces watched = namespaces.get();
            stop =
                    () -> {
                        leadership.expectShutdown();
                        watched.close();
                        started.stop();
                    };
            started.start();
            watched.follow(started);
        }
    }

    void stop(@Observes ShutdownEvent event) {
        stop.run();
    }
}
