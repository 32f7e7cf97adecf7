package io.timecoin.e2e;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * A new kind cluster on a Docker network of its own. It has no operator, and gets the product's images only by pulling
 * them.
 */
final class PullingCluster implements AutoCloseable {
    private static final String LAYOUT =
            """
            kind: Cluster
            apiVersion: kind.x-k8s.io/v1alpha4
            containerdConfigPatches:
            - |-
              [plugins."io.containerd.grpc.v1.cri".registry]
                config_path = "/etc/containerd/certs.d"
            """;

    /** The name of both the cluster and its network. */
    private final String name = "time-pull-" + UUID.randomUUID().toString().substring(0, 8);

    private final Path folder;

    /** Creates the network, or skips the test if a program is missing. */
    PullingCluster(Path folder) {
        this.folder = folder;
        for (String program : List.of("docker", "kind", "kubectl")) {
            assumeTrue(Command.isThere(program), "no " + program + " in PATH");
        }
        assumeTrue(
                new RunningCommand(new ProcessBuilder("docker", "version")).finish().exitCode() == 0,
                "no Docker daemon answers; see e2e/tests/README.md");
        Command.run("docker", "network", "create", name);
    }

    /**
     * Creates the cluster. Skips the test if Docker runs on another machine, whose containers cannot reach the
     * registry.
     */
    void start(LoopbackRegistry registry) throws IOException {
        InetAddress gateway = gateway();
        assumeTrue(NetworkInterface.getByInetAddress(gateway) != null, "Docker's networks are not on this machine");
        Path layout = Files.writeString(folder.resolve("kind.yaml"), LAYOUT);
        ProcessBuilder create = kind("create", "cluster", "--config=" + layout, "--wait=3m");
        create.environment().put("KIND_EXPERIMENTAL_DOCKER_NETWORK", name);
        Command.run(create);

        // The registry's name is localhost, which on the node is the node itself.
        Command.run(
                "docker",
                "exec",
                name + "-control-plane",
                "sh",
                "-c",
                "mkdir -p \"$1\" && echo \"$2\" >\"$1/hosts.toml\"",
                "sh",
                "/etc/containerd/certs.d/" + registry.address(),
                "[host.\"%s\"]".formatted(registry.servePullsOn(gateway)));
    }

    private InetAddress gateway() {
        String format = "--format={{(index .IPAM.Config 0).Gateway}}";
        return InetAddress.ofLiteral(Command.run("docker", "network", "inspect", format, name).strip());
    }

    Path kubeconfig() {
        return folder.resolve("kubeconfig");
    }

    private ProcessBuilder kind(String... arguments) {
        ProcessBuilder kind = new ProcessBuilder("kind");
        kind.command().addAll(List.of(arguments));
        kind.command().addAll(List.of("--name=" + name, "--kubeconfig=" + kubeconfig()));
        return kind;
    }

    @Override
    public void close() {
        Command.run(kind("delete", "cluster"));
        Command.run("docker", "network", "rm", name);
    }
}
