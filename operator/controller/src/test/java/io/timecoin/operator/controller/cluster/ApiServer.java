package io.timecoin.operator.controller.cluster;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionStatus;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.timecoin.operator.controller.TestClients;
import io.timecoin.operator.platform.kubernetes.ApiServerPrograms;
import io.timecoin.operator.platform.kubernetes.ControlPlane;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * One etcd and API server, shared by all tests of a run, with this checkout's CRD. If none is available, the tests are
 * skipped with the reason.
 */
public final class ApiServer implements ExecutionCondition, ParameterResolver {
    private static final Namespace STORE = Namespace.create(ApiServer.class);

    private static final Path CRD = Path.of("../../crds/timenetworks.time-coin.io.yaml");

    /** On two busy cores, a list of 100 networks can take longer than the client's default of 10 s. */
    private static final Duration ADMIN_TIMEOUT = Duration.ofMinutes(2);

    /** A running server. */
    public static final class Running implements AutoCloseable {
        private final Path programs;
        private final ControlPlane server;
        private final KubernetesClient admin;
        private final Watches watches;
        private Optional<String> installation = Optional.empty();

        private Running(Path programs) {
            this.programs = programs;
            // As in the operator. Java's own TLS is slow without the C2 compiler, which these tests
            // disable.
            AmazonCorrettoCryptoProvider.install();
            try {
                server = new ControlPlane(programs);
                admin = patientClient();
                admin.load(Files.newInputStream(CRD)).create();
                awaitCrd();
                watches = new Watches(admin);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /**
         * Starts another server with its own etcd, for an operator that watches every namespace. The caller closes it.
         */
        Running another() {
            return new Running(programs);
        }

        /** An admin client shared by all tests. Do not close it. */
        KubernetesClient admin() {
            return admin;
        }

        Watches watches() {
            return watches;
        }

        /** Applies {@code manifests/operator}, once per server; returns what kubectl printed. */
        synchronized String install() {
            if (installation.isEmpty()) {
                installation = Optional.of(kubectl("apply", "--server-side", "-k", "../../manifests/operator"));
            }
            return installation.orElseThrow();
        }

        /** A new admin client. */
        public KubernetesClient client() {
            return TestClients.builder(Config.fromKubeconfig(server.kubeconfig())).build();
        }

        /** Only this client waits longer: the others also serve the operator under test. */
        private KubernetesClient patientClient() {
            Config config = Config.fromKubeconfig(server.kubeconfig());
            config.setRequestTimeout(Math.toIntExact(ADMIN_TIMEOUT.toMillis()));
            return TestClients.builder(config).build();
        }

        /** A new client that impersonates a service account. */
        public KubernetesClient clientOf(String namespace, String account) {
            Config config = Config.fromKubeconfig(server.kubeconfig());
            config.setImpersonateUsername("system:serviceaccount:" + namespace + ":" + account);
            return TestClients.builder(config).build();
        }

        /** Runs kubectl against this server; returns what it printed. */
        public String kubectl(String... arguments) {
            return server.kubectl(arguments);
        }

        /** Applies manifests as admin. Fails with kubectl's output if one is rejected. */
        public void apply(String yaml) {
            try {
                Path file = Files.createTempFile(server.folder(), "apply", ".yaml");
                Files.writeString(file, yaml);
                String printed = kubectl("apply", "--server-side", "--force-conflicts", "-f", file.toString());
                if (printed.contains("Error") || printed.contains("error")) {
                    throw new IllegalStateException(printed);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** A new admin client that connects through a {@link FaultyProxy}. */
        public KubernetesClient client(FaultyProxy proxy) {
            Config config = Config.fromKubeconfig(server.kubeconfig());
            config.setMasterUrl("https://127.0.0.1:" + proxy.port());
            return TestClients.builder(config).build();
        }

        /** A new admin client whose requests are recorded. */
        public KubernetesClient client(Requests requests) {
            return TestClients.builder(Config.fromKubeconfig(server.kubeconfig()))
                    .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("requests", requests))
                    .build();
        }

        /** The server's loopback port. */
        public int port() {
            return server.port();
        }

        public String kubeconfig() {
            return server.kubeconfig();
        }

        private void awaitCrd() {
            admin.apiextensions()
                    .v1()
                    .customResourceDefinitions()
                    .withName("timenetworks.time-coin.io")
                    .waitUntilCondition(
                            ApiServer::isEstablished, ControlPlane.STARTUP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }

        @Override
        public void close() {
            watches.close();
            admin.close();
            server.close();
        }
    }

    private static boolean isEstablished(CustomResourceDefinition crd) {
        return Stream.ofNullable(crd.getStatus())
                .map(CustomResourceDefinitionStatus::getConditions)
                .flatMap(conditions -> Stream.ofNullable(conditions).flatMap(List::stream))
                .anyMatch(
                        condition -> condition.getType().equals("Established") && condition.getStatus().equals("True"));
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        ApiServerPrograms programs = programs(context);
        return programs.folder().isPresent()
                ? ConditionEvaluationResult.enabled("an API server is at hand")
                : ConditionEvaluationResult.disabled(programs.missing());
    }

    private static ApiServerPrograms programs(ExtensionContext context) {
        return context.getRoot()
                .getStore(STORE)
                .computeIfAbsent(ApiServerPrograms.class, _ -> ApiServerPrograms.find(), ApiServerPrograms.class);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Running.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getRoot()
                .getStore(STORE)
                .computeIfAbsent(
                        Running.class, _ -> new Running(programs(context).folder().orElseThrow()), Running.class);
    }
}
