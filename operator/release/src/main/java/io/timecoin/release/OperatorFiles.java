package io.timecoin.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.timecoin.timenet.container.ContainerBuild;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Packages the operator: {@code manifests/operator} as one file for {@code kubectl apply}, and {@code manifests/chart}
 * as a Helm chart archive.
 *
 * @param registry the registry that clusters pull from, if the images were pushed
 */
record OperatorFiles(Path root, String version, Optional<String> registry) {
    private static final YAMLMapper YAML =
            new YAMLMapper(
                    YAMLFactory.builder()
                            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                            .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                            .disable(YAMLGenerator.Feature.SPLIT_LINES)
                            .build());

    private static final String NAME_LABEL = "app.kubernetes.io/name";

    void write(Path folder, Instant time) throws IOException {
        String image = registry.map(at -> at + "/").orElse("") + ContainerBuild.OPERATOR + ":" + version;
        List<ObjectNode> objects = objects();
        objects.forEach(object -> container(object).ifPresent(found -> found.put("image", image)));
        Files.writeString(folder.resolve("install.yaml"), text(objects));
        try (OutputStream out = Files.newOutputStream(folder.resolve("time-operator-" + version + ".tgz"))) {
            new TarGz(time).write(out, "time-operator/", chart());
        }
    }

    /** Returns the objects that the kustomization produces. */
    private List<ObjectNode> objects() throws IOException {
        Path kustomization = root.resolve("manifests/operator/kustomization.yaml");
        List<ObjectNode> objects = new ArrayList<>();
        for (JsonNode resource : YAML.readTree(kustomization.toFile()).path("resources")) {
            Path file = kustomization.resolveSibling(resource.asText()).normalize();
            objects.addAll(read(Files.isDirectory(file) ? file.resolve("timenetworks.time-coin.io.yaml") : file));
        }
        objects.forEach(object -> object.withObject("/metadata/labels").put(NAME_LABEL, ContainerBuild.OPERATOR));
        return objects;
    }

    private static List<ObjectNode> read(Path file) throws IOException {
        try (var documents = YAML.readerFor(ObjectNode.class).<ObjectNode>readValues(file.toFile())) {
            return documents.readAll();
        }
    }

    private static String text(List<ObjectNode> objects) throws IOException {
        StringWriter text = new StringWriter();
        try (SequenceWriter writer = YAML.writer().writeValues(text)) {
            writer.writeAll(objects);
        }
        return text.toString();
    }

    private static Optional<ObjectNode> container(ObjectNode object) {
        return object.at("/spec/template/spec/containers/0") instanceof ObjectNode found
                ? Optional.of(found)
                : Optional.empty();
    }

    private SortedMap<String, PackageEntry> chart() throws IOException {
        Path chart = root.resolve("manifests/chart");
        SortedMap<String, PackageEntry> files = new TreeMap<>();
        PackageEntry.add(files, "", chart);
        if (registry.isPresent()) {
            ObjectNode values = (ObjectNode) YAML.readTree(chart.resolve("values.yaml").toFile());
            values.withObject("/image").put("registry", registry.get());
            files.put("values.yaml", new PackageEntry.Text(YAML.writeValueAsString(values)));
        }
        return files;
    }
}
