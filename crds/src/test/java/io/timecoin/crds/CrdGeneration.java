package io.timecoin.crds;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.crdv2.generator.CRDPostProcessor;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceColumnDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaPropsBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Generates the CRD from the records, and adds the settings that the generator has no annotation for. */
final class CrdGeneration {

    /** The order in which {@code kubectl get} shows the columns; the generator sorts them by path. */
    static final List<String> COLUMNS =
            List.of(
                    "PHASE",
                    "VERSION",
                    "NODES",
                    "HANDSHAKES",
                    "HEIGHT",
                    "ROLLOUT",
                    "TARGET",
                    "AGE",
                    "IMAGE",
                    "QUORUM",
                    "JOIN");

    private static final String FILE = "timenetworks.time-coin.io-v1.yml";

    private CrdGeneration() {}

    static String yaml(Path folder) throws IOException {
        new CRDGenerator()
                .customResourceClasses(TimeNetwork.class)
                .forCRDVersions("v1")
                .withPostProcessor(new Finish())
                .withMinQuotes(true)
                .inOutputDir(folder.toFile())
                .detailedGenerate();
        return Files.readString(folder.resolve(FILE));
    }

    private static final class Finish implements CRDPostProcessor {
        @Override
        public HasMetadata process(HasMetadata crd, String crdVersion) {
            ((CustomResourceDefinition) crd).getSpec().getVersions().forEach(Finish::finish);
            return crd;
        }

        private static void finish(CustomResourceDefinitionVersion version) {
            version.getAdditionalPrinterColumns()
                    .sort(
                            Comparator.comparingInt(
                                    (CustomResourceColumnDefinition column) -> COLUMNS.indexOf(column.getName())));
            // The API server omits a priority of 0, which Argo CD then shows as a difference.
            version.getAdditionalPrinterColumns().stream()
                    .filter(column -> Integer.valueOf(0).equals(column.getPriority()))
                    .forEach(column -> column.setPriority(null));
            JSONSchemaProps root = version.getSchema().getOpenAPIV3Schema();
            root.setDescription("A network of TIME Coin masternodes: what it should be, and what was seen of it.");
            describe(root, "spec", "What the network should be.");
            describe(root, "status", "What was seen of the network.");
            root.setRequired(List.of("spec"));
            // Without this default, kstatus reports a network as Current before any operator has
            // reconciled it.
            requireNonNull(root.getProperties().get("status"))
                    .setDefault(JsonNodeFactory.instance.objectNode().put("observedGeneration", -1));
            JSONSchemaProps spec = requireNonNull(root.getProperties().get("spec"));
            // The released default stays as it is; the API server adds the defaults of newer
            // fields.
            ((ObjectNode) requireNonNull(spec.getProperties().get("rollout")).getDefault())
                    .remove(List.of("soak", "promotion"));
            // p2p shares its record with rpc, and a released field cannot be removed.
            JSONSchemaProps p2p = requireNonNull(spec.getProperties().get("p2p"));
            describe(
                    p2p,
                    "tls",
                    "Always refused: peers encrypt their connections with their own keys. For clients, set rpc.tls.");
            describe(
                    requireNonNull(p2p.getProperties().get("tls")),
                    "secretName",
                    "Always refused; see rpc.tls.secretName.");
            JSONSchemaProps pools = requireNonNull(spec.getProperties().get("masternodes"));
            mergeByName(pools);
            Map<String, JSONSchemaProps> pool = pools.getItems().getSchema().getProperties();
            for (String part : List.of("volumes", "initContainers")) {
                JSONSchemaProps parts = requireNonNull(pool.get(part));
                mergeByName(parts);
                leaveToTheCluster(parts.getItems().getSchema());
            }
            KubernetesFields.describe(spec);
            KubernetesFields.describe(requireNonNull(root.getProperties().get("status")));
        }

        /** With server-side apply, a manager then owns only the elements that it applies. */
        private static void mergeByName(JSONSchemaProps list) {
            list.setXKubernetesListType("map");
            list.setXKubernetesListMapKeys(List.of("name"));
        }

        /**
         * Leaves the schema open, because each Kubernetes version adds fields. The API server validates them when the
         * Pods are created.
         */
        private static void leaveToTheCluster(JSONSchemaProps part) {
            part.setProperties(
                    Map.of(
                            "name",
                            new JSONSchemaPropsBuilder()
                                    .withType("string")
                                    .withMinLength(1L)
                                    .withMaxLength(63L)
                                    .build()));
            part.setRequired(List.of("name"));
            part.setXKubernetesPreserveUnknownFields(true);
        }

        private static void describe(JSONSchemaProps schema, String field, String description) {
            requireNonNull(schema.getProperties().get(field)).setDescription(description);
        }
    }
}
