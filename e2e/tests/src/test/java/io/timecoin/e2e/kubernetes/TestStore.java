package io.timecoin.e2e.kubernetes;

import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.timecoin.e2e.Command;
import io.timecoin.timenet.image.Architecture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** A MinIO server in its own namespace, which outlives that of a network, and rclone as its independent client. */
final class TestStore implements AutoCloseable {
    static final String ACCESS_KEY = "planted-access-key";
    static final String SECRET_KEY = "planted-secret-key";

    private static final String IMAGE = "minio:of-tests";
    private static final int PORT = 9000;
    private static final String MANIFESTS =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: minio, labels: {app: minio}}
            spec:
              terminationGracePeriodSeconds: 0
              containers:
              - name: minio
                image: %s
                command: [/minio, server, /data]
                env:
                - {name: HOME, value: /data}
                - {name: MINIO_ROOT_USER, value: %s}
                - {name: MINIO_ROOT_PASSWORD, value: %s}
                - {name: MINIO_UPDATE, value: "off"}
                - {name: MINIO_BROWSER, value: "off"}
                - {name: AWS_EC2_METADATA_DISABLED, value: "true"}
                readinessProbe: {httpGet: {path: /minio/health/cluster, port: %4$d}, periodSeconds: 2}
                volumeMounts: [{name: data, mountPath: /data}]
              volumes: [{name: data, emptyDir: {}}]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: minio}
            spec: {selector: {app: minio}, ports: [{port: %4$d}]}
            """
                    .formatted(IMAGE, ACCESS_KEY, SECRET_KEY, PORT);

    private final TestCluster cluster;
    private final Path folder;
    private final String namespace = "store-" + UUID.randomUUID();

    TestStore(TestCluster cluster, Path folder) {
        this.cluster = cluster;
        this.folder = folder;
    }

    static boolean isInstalled() {
        return Command.isThere("minio") && Command.isThere("rclone");
    }

    /** Starts the server with an empty bucket. */
    void start(String bucket) throws Exception {
        cluster.load(List.of(buildImage()));
        cluster.kubectl("create", "namespace", namespace);
        cluster.kubectl("-n", namespace, "wait", "--for=create", "serviceaccount/default");
        cluster.client().resourceList(MANIFESTS).inNamespace(namespace).create();
        cluster.kubectl("-n", namespace, "wait", "--for=condition=Ready", "pod/minio", "--timeout=8m");
        rclone("mkdir", "store:" + bucket);
    }

    /** The program is linked statically, so the image needs nothing else. */
    private Path buildImage() throws Exception {
        Path archive = folder.resolve("minio.tar");
        Jib.fromScratch()
                .setPlatforms(Set.of(new Platform(Architecture.current().label(), "linux")))
                .addFileEntriesLayer(
                        FileEntriesLayer.builder()
                                .addEntry(
                                        Command.find("minio").orElseThrow().toRealPath(),
                                        AbsoluteUnixPath.get("/minio"),
                                        FilePermissions.fromOctalString("755"))
                                .build())
                .containerize(
                        Containerizer.to(TarImage.at(archive).named(IMAGE))
                                .setBaseImageLayersCache(folder.resolve("layers"))
                                .setApplicationLayersCache(folder.resolve("layers")));
        return archive;
    }

    /** The server's URL in the cluster. */
    String endpoint() {
        return "http://minio.%s.svc:%d".formatted(namespace, PORT);
    }

    /** Takes the server out of its Service, or puts it back. It keeps its objects. */
    void setReachable(boolean isReachable) {
        cluster.kubectl(
                "-n", namespace, "label", "--overwrite", "pod/minio", "app=" + (isReachable ? "minio" : "away"));
    }

    /** Runs rclone, to which the server is {@code store:}, and returns its output. */
    String rclone(String... arguments) {
        try (LocalPortForward forward =
                cluster.client()
                        .pods()
                        .inNamespace(namespace)
                        .withName("minio")
                        .portForward(PORT, InetAddress.getLoopbackAddress(), 0)) {
            ProcessBuilder rclone =
                    new ProcessBuilder(Stream.concat(Stream.of("rclone", "--quiet"), Stream.of(arguments)).toList());
            rclone.environment().keySet().retainAll(List.of("PATH"));
            rclone.environment()
                    .putAll(
                            Map.of(
                                    "HOME",
                                    folder.toString(),
                                    "AWS_EC2_METADATA_DISABLED",
                                    "true",
                                    "RCLONE_CONFIG_STORE_TYPE",
                                    "s3",
                                    "RCLONE_CONFIG_STORE_PROVIDER",
                                    "Minio",
                                    "RCLONE_CONFIG_STORE_ENDPOINT",
                                    "http://127.0.0.1:" + forward.getLocalPort(),
                                    "RCLONE_CONFIG_STORE_ACCESS_KEY_ID",
                                    ACCESS_KEY,
                                    "RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY",
                                    SECRET_KEY));
            return Command.run(rclone);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        cluster.kubectl("delete", "namespace", namespace, "--wait=false", "--ignore-not-found");
    }
}
