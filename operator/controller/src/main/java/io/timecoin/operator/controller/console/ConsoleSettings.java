package io.timecoin.operator.controller.console;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.timecoin.console.Console;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.kubernetes.Names;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Holds the settings that the operator passes to a console Pod as environment variables.
 *
 * @param hosts the host names that browsers may use
 */
public record ConsoleSettings(String network, List<String> hosts) {
    private static final String NETWORK = "TIME_CONSOLE_NETWORK";
    private static final String HOSTS = "TIME_CONSOLE_HOSTS";

    public ConsoleSettings {
        hosts = List.copyOf(hosts);
    }

    /** Returns a network's settings; the hosts are those of the spec and the DNS names of the Service. */
    static ConsoleSettings of(TimeNetwork network) {
        String name = network.getMetadata().getName();
        String service = new Names(name).console();
        String qualified = service + "." + network.getMetadata().getNamespace();
        List<String> hosts = new ArrayList<>(network.getSpec().console().hosts());
        hosts.addAll(List.of(service, qualified, qualified + ".svc", qualified + ".svc.cluster.local"));
        return new ConsoleSettings(name, hosts);
    }

    /** Reads the settings from the environment; empty if this process is not a console. */
    public static Optional<ConsoleSettings> of(Map<String, String> environment) {
        List<String> hosts = List.of(environment.getOrDefault(HOSTS, "localhost").split(",", -1));
        return Optional.ofNullable(environment.get(NETWORK)).map(name -> new ConsoleSettings(name, hosts));
    }

    List<EnvVar> variables() {
        return List.of(new EnvVar(NETWORK, network, null), new EnvVar(HOSTS, String.join(",", hosts), null));
    }

    /** Starts the console on all interfaces, for the network in the client's namespace. */
    public Console serve(KubernetesClient client) throws IOException {
        KubernetesConsoleBackend watched =
                new KubernetesConsoleBackend(client, client.getNamespace(), new Names(network));
        return Console.start(
                watched,
                new InetSocketAddress(Names.CONSOLE_PORT),
                Set.copyOf(hosts),
                watched.key(),
                Clock.systemUTC());
    }
}
