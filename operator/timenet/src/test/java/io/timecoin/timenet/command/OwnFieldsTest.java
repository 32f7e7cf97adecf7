package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.cli.Poller;
import io.timecoin.cli.context.StateLock;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** While a command runs, another client pauses the rollout and endorses a masternode. Both edits stay. */
class OwnFieldsTest {
    private static final String OWN = "a".repeat(64);
    private static final String OTHERS = "b".repeat(64);
    private static final String KEY = Places.keyOf("prod/live/testnet");

    /** A command, and what it writes where. */
    record Edit(String line, String pointer, String value) {}

    static final List<Edit> EDITS =
            List.of(
                    new Edit("upgrade --timeout 1ms " + Places.NEWER, "/spec/image", Places.NEWER),
                    new Edit("rollback --timeout 1ms", "/spec/image", Places.STABLE),
                    new Edit("promote --timeout 1ms", "/metadata/annotations", "canary"),
                    new Edit("endorse " + OWN, "/spec/endorse", OWN));

    private final Places places;

    OwnFieldsTest(@TempDir Path home) throws IOException {
        places = new Places(home);
    }

    @AfterEach
    void close() {
        places.close();
    }

    @ParameterizedTest
    @FieldSource("EDITS")
    void onAClusterAnEditBeforeAnyRequestIsKept(Edit edit) throws IOException {
        AtomicInteger left = new AtomicInteger();
        places.prod.beforeEachRequest(_ -> {
            // The operator writes a status more often than the command can read it.
            places.prod.edit(KEY, _ -> {});
            if (left.decrementAndGet() == 0) {
                places.prod.edit(KEY, OwnFieldsTest::interfere);
            }
        });
        for (int request = 1; ; request++) {
            places.create("prod/live/testnet", false);
            left.set(request);

            Places.Run run = places.run(edit.line() + " --on current");

            if (left.get() > 0) {
                assertThat(request).as(run.output()).isGreaterThan(3);
                return;
            }
            assertBothKept(
                    places.prod.find(KEY).orElseThrow(), edit, "before request " + request + ": " + run.output());
        }
    }

    @ParameterizedTest
    @FieldSource("EDITS")
    void onThisMachineAnEditUnderTheLockIsKept(Edit edit) throws Exception {
        places.create(Places.HERE + "/testnet", false);
        NetworkFolder folder = places.folder("testnet");
        Thread command = Thread.ofPlatform().unstarted(() -> places.run(edit.line()));

        try (StateLock _ = folder.acquireCommandLock()) {
            command.start();
            assertThat(Poller.until(Duration.ofMinutes(1), () -> waitsForLock(command) || !command.isAlive())).isTrue();
            ObjectNode tree = (ObjectNode) TimeNetworkCodec.toTree(folder.desired().orElseThrow());
            interfere(tree);
            folder.setDesired(TimeNetworkCodec.fromTree(tree));
        }
        command.join();

        TimeNetwork stored = folder.desired().orElseThrow();
        assertBothKept(TimeNetworkCodec.toTree(stored), edit, edit.line());
    }

    @Test
    void aRollbackDoesNotReplaceAnImageThatItHasNotSeen() throws IOException {
        places.create("prod/live/testnet", false);
        places.prod.beforeEachRequest(request -> {
            if (request.startsWith("PATCH")) {
                places.prod.edit(KEY, network -> network.withObject("/spec").put("image", Places.NEWER));
            }
        });

        assertThat(places.run("rollback --on current").code()).isEqualTo(5);
        assertThat(places.prod.find(KEY).orElseThrow().at("/spec/image").asText()).isEqualTo(Places.NEWER);
    }

    @Test
    void upKeepsAnUpgradeThatCameWhileItWaitedForTheOperator() throws IOException {
        places.write("net.yaml", Places.manifest("name: testnet", Places.STABLE));
        places.run("up ~/net.yaml --on current --timeout 1ms");
        places.prod.beforeEachRequest(request -> {
            if (request.endsWith("/deployments")) {
                places.prod.edit(KEY, network -> network.withObject("/spec").put("image", Places.NEWER));
                places.prod.beforeEachRequest(_ -> {});
            }
        });

        places.run("up ~/net.yaml --on current --timeout 1ms");

        assertThat(places.prod.find(KEY).orElseThrow().at("/spec/image").asText()).isEqualTo(Places.NEWER);
    }

    private static boolean waitsForLock(Thread command) {
        return Stream.of(command.getStackTrace()).anyMatch(call -> call.getMethodName().equals("acquireCommandLock"));
    }

    private static void interfere(ObjectNode network) {
        network.withObject("/spec/rollout").put("paused", true);
        network.withArray("/spec/endorse").add(OTHERS);
    }

    private static void assertBothKept(JsonNode network, Edit edit, String story) {
        assertThat(network.at("/spec/rollout/paused").asBoolean()).as(story).isTrue();
        assertThat(network.at("/spec/endorse").toString()).as(story).contains(OTHERS);
        assertThat(network.at(edit.pointer()).toString()).as(story).contains(edit.value());
    }
}
