package io.timecoin.bench.metrics;

import io.timecoin.cli.CommandException;
import io.timecoin.operator.platform.MetricsText;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds one scrape of the metrics of all nodes of a network.
 *
 * @param nodes the metrics of each node
 * @param nanos the {@link System#nanoTime()} of the scrape
 */
public record NodeScrape(List<MetricsText> nodes, long nanos) {
    public static NodeScrape read(List<URI> nodes) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            List<MetricsText> read = new ArrayList<>();
            for (URI node : nodes) {
                HttpResponse<String> answer =
                        client.send(
                                HttpRequest.newBuilder(node.resolve("/metrics")).build(),
                                HttpResponse.BodyHandlers.ofString());
                if (answer.statusCode() != 200) {
                    throw CommandException.failed(node + "/metrics answered " + answer.statusCode() + ", expected 200");
                }
                read.add(new MetricsText(answer.body()));
            }
            return new NodeScrape(List.copyOf(read), System.nanoTime());
        }
    }

    /** Returns each node's resident memory. */
    public List<Double> residentMegabytes() {
        return each("time_node_resident_memory_bytes").stream().map(bytes -> bytes / 1e6).toList();
    }

    /** Returns the metric's value for each node. */
    List<Double> each(String meter) {
        return nodes.stream().map(node -> value(node, meter)).toList();
    }

    /** Returns the metric's increase per second since an earlier scrape, averaged over the nodes. */
    public double rateSince(NodeScrape before, String meter) {
        return growthSince(before, meter) / nodes.size() / ((double) (nanos - before.nanos) / 1e9);
    }

    /** Returns the metric's increase since an earlier scrape, summed over the nodes. */
    public double growthSince(NodeScrape before, String meter) {
        return sum(each(meter)) - sum(before.each(meter));
    }

    private static double sum(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).sum();
    }

    private static double value(MetricsText node, String meter) {
        return node.find(meter).orElseThrow(() -> CommandException.failed("the metrics of a node have no " + meter));
    }
}
