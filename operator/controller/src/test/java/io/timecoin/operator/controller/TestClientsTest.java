package io.timecoin.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class TestClientsTest {
    /** Only a leak takes this long. */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

    @Test
    void aClosedClientLeavesNoVertxThreads() throws ExecutionException, InterruptedException {
        // New threads inherit the group, which tells them from those of concurrent tests.
        ThreadGroup group = new ThreadGroup("client");
        FutureTask<List<Thread>> use =
                new FutureTask<>(() -> {
                    try (KubernetesClient _ = TestClients.builder(Config.empty()).build()) {
                        return Thread.getAllStackTraces().keySet().stream()
                                .filter(thread -> group.equals(thread.getThreadGroup()))
                                .filter(thread -> thread.getName().startsWith("vert"))
                                .toList();
                    }
                });
        Thread.ofPlatform().group(group).start(use);

        assertThat(use.get()).isNotEmpty();
        for (Thread thread : use.get()) {
            assertThat(thread.join(STOP_LIMIT)).as("%s has ended", thread.getName()).isTrue();
        }
    }
}
