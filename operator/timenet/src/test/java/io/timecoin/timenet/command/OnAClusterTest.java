package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.PrintedCommand;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What commands do about the rest of a cluster: retained data, operators, and permissions. */
class OnAClusterTest {
    private static final String NETWORK = "prod/live/testnet";
    private static final String UP = "up --on current --timeout 1ms";

    private final Places places;

    OnAClusterTest(@TempDir Path home) throws IOException {
        places = new Places(home, Optional.of(Path.of("../..").toRealPath()));
        places.write("net.yaml", Places.manifest("name: testnet", Places.STABLE));
    }

    @AfterEach
    void close() {
        places.close();
    }

    @ParameterizedTest
    @CsvSource({"persistentvolumeclaims, PersistentVolumeClaim", "secrets, Secret"})
    void afterDownOnlyTheNetworksOwnSpecResumesIt(String resource, String kind) throws IOException {
        places.create(NETWORK, false);
        retain(resource, kind, "");
        TimeNetworkSpec spec = storedSpec();

        Places.Run down = places.run("down --context prod");
        Places.Run example = places.run(UP);

        assertThat(down.changed()).containsExactly(NETWORK);
        assertThat(example.code()).isEqualTo(2);
        assertThat(example.changed()).isEmpty();
        assertThat(example.output()).contains("keeps the volumes or keys of testnet");
        assertThat(places.run("plan --on current").code()).isOne();

        places.writeKubeconfig("config", "other", "staging");
        String suggested = String.join(" ", PrintedCommand.in(down.output()).getLast().words());
        assertThat(places.run(suggested.replaceFirst("timenet ", "") + " --timeout 1ms").changed())
                .containsExactly(NETWORK);
        assertThat(storedSpec()).isEqualTo(spec);
    }

    @Test
    void theSavedManifestDoesNotResumeWithAnImageThatWasRolledBack() throws IOException {
        places.create(NETWORK, false);
        places.prod.edit(
                Places.keyOf(NETWORK),
                network ->
                        network.withObject("/status/rollout")
                                .put("step", TimeNetworkCodec.text(RolloutStep.ROLLED_BACK)));

        String suggested =
                String.join(" ", PrintedCommand.in(places.run("down --on current").output()).getLast().words());
        places.run(suggested.replaceFirst("timenet ", "") + " --timeout 1ms");

        assertThat(storedSpec().image()).isEqualTo(Places.STABLE);
    }

    private TimeNetworkSpec storedSpec() {
        return TimeNetworkCodec.fromTree(places.prod.find(Places.keyOf(NETWORK)).orElseThrow()).getSpec();
    }

    @Test
    void dataThatIsBeingCollectedOrBelongsToAnotherNameLetsTheExampleStart() {
        retain("secrets", "Secret", "");
        assertThat(places.run(UP + " -n blue").changed()).containsExactly("prod/live/blue");
        places.remove("prod/live/blue");

        retain("secrets", "Secret", ", ownerReferences: [{kind: TimeNetwork, name: testnet}]");
        assertThat(places.run(UP).changed()).containsExactly(NETWORK);
    }

    private void retain(String resource, String kind, String metadata) {
        places.prod.put(
                "live/" + resource + "/testnet-gold-0",
                FakeApiServer.parse(
                        "{apiVersion: v1, kind: %s, metadata: {labels: {time-coin.io/network: testnet}%s}}"
                                .formatted(kind, metadata)));
    }

    @ParameterizedTest
    @CsvSource({
        "operators, JOSDK_ALL_NAMESPACES, true",
        "time-system, JOSDK_ALL_NAMESPACES, true",
        "operators, 'team,live', true",
        "live, JOSDK_WATCH_CURRENT, true",
        "operators, JOSDK_WATCH_CURRENT, false",
        "operators, 'team,lively', false"
    })
    void anOperatorOfAnotherToolIsUsedIfItWatchesTheNamespaceAndNeverGetsASecond(
            String namespace, String watched, boolean isUsed) {
        places.prod.remove(Places.OPERATOR);
        places.prod.put(namespace + "/deployments/time-operator", Places.operator(Optional.of(watched), 1));

        for (String install : new String[] {"", " --install"}) {
            Places.Run up = places.run(UP + " ~/net.yaml" + install);

            assertThat(up.output()).doesNotContain("installing the operator");
            assertThat(up.changed()).as(up.output()).hasSize(isUsed ? 1 : 0).isSubsetOf(NETWORK);
            assertThat(up.output().contains("no operator watches the namespace live")).isEqualTo(!isUsed);
            places.remove(NETWORK);
        }
    }

    @Test
    void aContextThatIsSwitchedDuringACommandDoesNotRedirectIt() {
        places.prod.beforeEachRequest(_ -> {
            try {
                places.writeKubeconfig("config", "other", "staging");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        assertThat(places.run(UP + " ~/net.yaml").changed()).containsExactly(NETWORK);
    }

    @Test
    void aTimeoutDoesNotQuoteTheStatusOfAnEarlierSpec() throws IOException {
        places.create(NETWORK, false);

        assertThat(places.run("wait --on current --timeout 1ms").output()).contains("the stored status");
        assertThat(places.run("upgrade --on current --timeout 1ms " + Places.NEWER).output())
                .contains("Waiting for a new status")
                .doesNotContain("the stored status");
    }

    @Test
    void aRefusedPortForwardNamesTheMissingVerb() throws IOException {
        places.create(NETWORK, false);
        places.prod.deny("create");
        places.prod.put(
                "live/pods/testnet-gold-0-0",
                FakeApiServer.parse(
                        """
                        apiVersion: v1
                        kind: Pod
                        metadata: {labels: {time-coin.io/network: testnet, time-coin.io/masternode: gold-0}}
                        status: {phase: Running}
                        """));

        assertThat(places.run("recover --dry-run --on current").output())
                .contains("it lacks create on pods/portforward in namespace live");
    }
}
