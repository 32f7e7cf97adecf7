package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.harness.Subprocess;
import io.timecoin.bench.metrics.BenchMetric;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.cli.Version;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.timenet.container.ImageArchives;
import io.timecoin.timenet.testnet.TestnetLayout;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks how soon the testnet container is usable. */
@Command(
        name = "testnet",
        description =
                "Starts the time-testnet container with docker, and measures the time to its first final payment.")
final class BenchTestnet extends Benchmark {
    private static final BenchMetric FIRST_PAYMENT = new BenchMetric("docker run to the first final payment", "s");
    private static final BenchMetric RESET = new BenchMetric("reset of the chain", "s");
    private static final BenchMetric STOP = new BenchMetric("docker stop", "s");

    private static final String TOKEN = "token-of-the-benchmark";

    /** A container that is not usable by then has failed. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    @Mixin private final RoundsOption rounds = new RoundsOption();

    @Option(
            names = "--image",
            paramLabel = "IMAGE",
            description = "A testnet image that Docker has. Default: one built from this checkout.")
    private Optional<String> image = Optional.empty();

    BenchTestnet(CliContext context) {
        super(context);
    }

    @Override
    void measure(BenchSandbox sandbox) throws IOException, InterruptedException {
        int count = rounds.count();
        docker("version");
        String name = image.orElse(TestnetLayout.REPOSITORY + ":" + Version.NUMBER + "-bench");
        if (image.isEmpty()) {
            Path archive = new ImageArchives(context).build(ImageReference.parse(name), Map.of());
            docker("load", "--input", archive.toString());
        }
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            for (int i = 1; i <= count; i++) {
                announce(i, count);
                round(http, name);
            }
        }
    }

    private void round(HttpClient http, String name) throws IOException, InterruptedException {
        String payment =
                "{\"address\": \"%s\", \"amount\": 1}"
                        .formatted(Address.of(MasternodeKey.generate().publicKey(), NetworkType.TESTNET));
        String port = Integer.toString(TestnetLayout.CONTROL_PORT);
        long start = System.nanoTime();
        String container =
                docker(
                        "run",
                        "--detach",
                        "--env",
                        "TIME_TESTNET_TOKEN=" + TOKEN,
                        "--publish",
                        "127.0.0.1::" + port,
                        name);
        try {
            URI control = URI.create("http://" + docker("port", container, port));
            if (!Poller.until(START_TIMEOUT, () -> isOk(http, request(control, "/health").build()))) {
                throw CommandException.failed("the container is not healthy: " + docker("logs", container));
            }
            post(http, control, "/fund", payment);
            samples.add(FIRST_PAYMENT, Samples.secondsSince(start));
            long reset = System.nanoTime();
            post(http, control, "/reset", "");
            samples.add(RESET, Samples.secondsSince(reset));
            long stop = System.nanoTime();
            docker("stop", container);
            samples.add(STOP, Samples.secondsSince(stop));
        } finally {
            docker("rm", "--force", "--volumes", container);
        }
    }

    private static void post(HttpClient http, URI control, String path, String body)
            throws IOException, InterruptedException {
        HttpResponse<String> response =
                http.send(
                        request(control, path).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
                        HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != HttpURLConnection.HTTP_OK) {
            throw CommandException.failed("POST " + path + " failed: " + response.body());
        }
    }

    private static HttpRequest.Builder request(URI control, String path) {
        return HttpRequest.newBuilder(control.resolve(path)).header("Authorization", "Bearer " + TOKEN);
    }

    private static boolean isOk(HttpClient http, HttpRequest request) {
        try {
            return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException notListeningYet) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static String docker(String... arguments) throws InterruptedException {
        try {
            return String.join("\n", Subprocess.run(Stream.concat(Stream.of("docker"), Stream.of(arguments)).toList()));
        } catch (IOException e) {
            throw CommandException.failed("this benchmark needs docker in PATH: " + e.getMessage());
        }
    }
}
