package io.timecoin.timenet.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.timecoin.cli.CommandException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubeconfigsTest {
    private static final String KUBECONFIG =
            """
            current-context: work
            contexts: [{name: work, context: {cluster: work, user: me}}]
            clusters: [{name: work, cluster: {%s}}]
            users: [{name: me, user: {%s}}]
            """;

    private final Path file;

    KubeconfigsTest(@TempDir Path folder) {
        file = folder.resolve("config");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void aFileFromWindowsIsRead(Charset charset) throws IOException {
        String text = KUBECONFIG.formatted("server: 'http://127.0.0.1:1'", "token: own");
        Files.writeString(file, "\ufeff" + text.replace("\n", "\r\n"), charset);

        assertThat(Kubeconfigs.read(file).getAutoOAuthToken()).isEqualTo("own");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    server: 'http://127.0.0.1:1' | token: "MARKED | cannot be parsed
                    server: 'http://127.0.0.1:1' | token: *MARKED | cannot be parsed
                    server: 'http://127.0.0.1:1' | exec: MARKED | cannot be parsed
                    server: 'http://127.0.0.1:1' | token: "MARKED\\nMARKED" | not one line
                    server: 'http://127.0.0.1:1' | token: "\\ufeffMARKED" | not one line
                    server: 'https://127.0.0.1:1' | client-certificate-data: MARKED, client-key-data: MARKED | cluster
                    server: 'http://me:MARKED^@127.0.0.1:1' | token: own | 127.0.0.1:1
                    server: 'http://127.0.0.1:1', proxy-url: 'http://me:MARKED^@127.0.0.1:1' | token: own | 127.0.0.1:1
                    """)
    void aMalformedSecretIsRefusedWithoutQuotingIt(String cluster, String user, String cause) throws IOException {
        Files.writeString(file, KUBECONFIG.formatted(cluster, user));

        Throwable failure =
                catchThrowable(() -> {
                    try (KubernetesClient client =
                            new KubernetesClientBuilder().withConfig(Kubeconfigs.read(file)).build()) {
                        client.namespaces().list();
                    }
                });

        assertThat(failure instanceof KubernetesClientException refused ? ClusterFailures.explain(refused) : failure)
                .isInstanceOf(CommandException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining("MARKED");
    }
}
