package io.timecoin.operator.controller.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/** A MinIO server on loopback with a certificate of a private CA, and rclone as its independent client. */
record Minio(Process process, String endpoint, Path home) {
    static final String USER = "test-access-key";
    static final String PASSWORD = "test-secret-key";

    private static final Path TLS = Path.of("../../node-image/node/src/test/resources/tls").toAbsolutePath();
    static final Path CA = TLS.resolve("ca.crt");

    static boolean isInstalled() {
        return Stream.of("minio", "rclone")
                .allMatch(program ->
                        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program))));
    }

    static Minio start(Path home) throws IOException {
        Path certs = Files.createDirectories(home.resolve("certs"));
        Files.copy(TLS.resolve("pkcs8.crt"), certs.resolve("public.crt"));
        Files.copy(TLS.resolve("pkcs8.key"), certs.resolve("private.key"));
        String address = "127.0.0.1:" + freePort();
        Process process =
                isolated(
                                List.of(
                                        "minio",
                                        "server",
                                        home.resolve("data").toString(),
                                        "--address",
                                        address,
                                        "--certs-dir",
                                        certs.toString()),
                                Map.of(
                                        "HOME", home.toString(),
                                        "MINIO_ROOT_USER", USER,
                                        "MINIO_ROOT_PASSWORD", PASSWORD,
                                        "MINIO_UPDATE", "off",
                                        "MINIO_BROWSER", "off",
                                        "MINIO_API_ODIRECT", "off",
                                        "MINIO_DRIVE_SYNC", "off"))
                        .redirectErrorStream(true)
                        .start();
        BufferedReader log = process.inputReader();
        List<String> startup = new ArrayList<>();
        assertThat(log.lines().peek(startup::add).anyMatch(line -> line.startsWith("API:")))
                .as("MinIO listens: %s", startup)
                .isTrue();
        Thread.ofVirtual().start(() -> log.lines().forEach(System.err::println));
        return new Minio(process, "https://" + address, home);
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Prepares a process that inherits no credentials or proxy, and never asks a metadata service. */
    static ProcessBuilder isolated(List<String> command, Map<String, String> environment) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
        builder.environment().putAll(environment);
        return builder;
    }

    /** Runs rclone, to which the server is {@code store:}, and returns its output. */
    String rclone(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("rclone", "--quiet", "--ca-cert", CA.toString()));
        command.addAll(List.of(arguments));
        Process rclone =
                isolated(
                                command,
                                Map.of(
                                        "HOME",
                                        home.toString(),
                                        "RCLONE_CONFIG_STORE_TYPE",
                                        "s3",
                                        "RCLONE_CONFIG_STORE_PROVIDER",
                                        "Minio",
                                        "RCLONE_CONFIG_STORE_ENDPOINT",
                                        endpoint,
                                        "RCLONE_CONFIG_STORE_ACCESS_KEY_ID",
                                        USER,
                                        "RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY",
                                        PASSWORD))
                        .redirectErrorStream(true)
                        .start();
        String output = new String(rclone.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(rclone.waitFor()).as(output).isZero();
        return output;
    }

    /** Limits a bucket's size, through MinIO's admin API. */
    void setQuota(String bucket, int bytes) throws IOException {
        String quota = "{\"quota\":%s,\"size\":%s,\"quotatype\":\"hard\"}".formatted(bytes, bytes);
        SdkHttpRequest request =
                SdkHttpRequest.builder()
                        .method(SdkHttpMethod.PUT)
                        .uri(URI.create(endpoint + "/minio/admin/v3/set-bucket-quota?bucket=" + bucket))
                        .build();
        ContentStreamProvider body = ContentStreamProvider.fromUtf8String(quota);
        SignedRequest signed =
                AwsV4HttpSigner.create()
                        .sign(sign ->
                                sign.identity(AwsBasicCredentials.create(USER, PASSWORD))
                                        .request(request)
                                        .payload(body)
                                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                                        .putProperty(AwsV4HttpSigner.REGION_NAME, "us-east-1"));
        try (SdkHttpClient http =
                UrlConnectionHttpClient.builder().tlsTrustManagersProvider(() -> S3Clients.trust(CA)).build()) {
            HttpExecuteRequest call =
                    HttpExecuteRequest.builder().request(signed.request()).contentStreamProvider(body).build();
            assertThat(http.prepareRequest(call).call().httpResponse().statusCode()).isEqualTo(200);
        }
    }

    void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
