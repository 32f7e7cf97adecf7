package io.timecoin.timenet.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.timenet.report.Contents;
import io.timecoin.timenet.report.Excerpt;
import io.timecoin.timenet.report.NodePages;
import io.timecoin.timenet.report.ReportSource;
import io.timecoin.timenet.report.Tasks;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Collects a report from a local network's files and nodes. It needs no supervisor, and never opens a key file. */
record LocalReportSource(LocalNetwork network) implements ReportSource {
    private static final ObjectMapper JSON = new JsonMapper();
    private static final ObjectMapper YAML = new YAMLMapper();

    @Override
    public void collect(Contents contents, Tasks tasks, NodePages pages) throws InterruptedException {
        NetworkFolder folder = network.folder();
        // Untyped, so that a document which the supervisor refuses is still included.
        tasks.start("spec.json", () -> YAML.readValue(Files.readString(folder.desiredFile()), ObjectNode.class))
                .await()
                .ifPresent(contents::addSpec);
        tasks.start("status.json", () -> read(folder.statusFile())).await().ifPresent(contents::addStatus);
        contents.add("events.txt", limit -> Excerpt.tail(folder.events(), limit));
        contents.add("supervisor.log", limit -> Excerpt.tail(folder.supervisorLog(), limit));

        List<NodeFolder> nodes = tasks.start("nodes", folder::allNodes).await().orElse(List.of());
        for (NodeFolder node : nodes) {
            if (Files.exists(node.currentLog())) {
                addLogs(contents, node);
            }
            if (!node.isRetired()) {
                NodePages.addTo(
                        contents,
                        node.name(),
                        (path, limit) -> {
                            // The port of a node that is down may belong to another program.
                            if (node.running().isEmpty()) {
                                throw new IOException("the node is not running");
                            }
                            return pages.get(network.ports().rpcUri(node.slot()).resolve(path), limit);
                        });
            }
        }
        maskSecrets(contents, tasks, nodes);
    }

    private static void addLogs(Contents contents, NodeFolder node) {
        contents.add(
                NodePages.entry(node.name(), "current.log"),
                limit -> Excerpt.tail(node.currentLog(), node.logOffset(), Long.MAX_VALUE, limit));
        if (node.hasPreviousLog()) {
            contents.add(
                    NodePages.entry(node.name(), "previous.log"),
                    limit -> {
                        long offset = node.logOffset();
                        return offset == 0 && Files.exists(node.rotatedLog())
                                ? Excerpt.tail(node.rotatedLog(), limit)
                                : Excerpt.tail(node.currentLog(), 0, offset, limit);
                    });
        }
    }

    /** Logs and events can quote the variables of any revision, including one that was rolled back. */
    private void maskSecrets(Contents contents, Tasks tasks, List<NodeFolder> nodes) throws InterruptedException {
        NetworkFolder folder = network.folder();
        List<Callable<List<String>>> sources = new ArrayList<>();
        for (String name :
                tasks.start("revisions", () -> StateFiles.names(folder.revisions())).await().orElse(List.of())) {
            sources.add(() -> variables(read(folder.revisions().resolve(name))));
        }
        if (Files.exists(folder.console())) {
            sources.add(() -> read(folder.console()).findValuesAsText("key"));
        }
        sources.add(() -> StateFiles.readText(folder.rpcToken()).stream().toList());
        nodes.forEach(node -> sources.add(() -> StateFiles.readText(node.cookie()).stream().toList()));
        for (Callable<List<String>> source : sources) {
            tasks.start(Contents.VALUES_TO_MASK, source).await().orElse(List.of()).forEach(contents::mask);
        }
    }

    private static List<String> variables(JsonNode revision) {
        return revision.path("environment").valueStream().flatMap(JsonNode::valueStream).map(JsonNode::asText).toList();
    }

    private static JsonNode read(Path file) throws IOException {
        return JSON.readValue(Files.readString(file), JsonNode.class);
    }
}
