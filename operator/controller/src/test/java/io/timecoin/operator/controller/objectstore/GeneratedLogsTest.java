package io.timecoin.operator.controller.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Seeded histories of a continuous backup beside full copies. The uploader is killed or refused at any request, also
 * after the store has written it, a write lands long after it has failed, and its clock jumps. After every write, a
 * restore must find no gap, the keys of all its blocks, and all that the uploader has ever called safe.
 */
@ParameterizedClass
@MethodSource("seeds")
@Tag("slow")
class GeneratedLogsTest {
    private static final int STEPS = 50;

    /** Ends the uploader as a killed process does: no handler runs. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    @Parameter private int seed;

    /** For each height, the version of the keys when its block was decided. */
    private final List<Integer> keysNeeded = new ArrayList<>(List.of(0));

    private final Set<Hash> paid = new HashSet<>();
    private final Set<Hash> safePayments = new HashSet<>();
    private final Map<String, byte[]> delayed = new LinkedHashMap<>();

    /** The payments that were waiting when the newest full copy was made, which holds them. */
    private List<Hash> inCopy = List.of();

    private Random random;
    private FakeBackups backups;
    private FakeMirror mirror;
    private LogUploader uploader;
    private Duration skew = Duration.ZERO;
    private int keys = 1;
    private int safeHeight;

    static IntStream seeds() {
        return IntStream.range(0, 6 * Integer.getInteger("simulation.seeds", 1));
    }

    @BeforeEach
    void start(@TempDir Path directory) {
        // Neighbouring seeds would begin with the same draws.
        random = new Random(new Random(seed).nextLong());
        backups = FakeBackups.in(directory, Duration.ZERO);
        mirror = new FakeMirror(backups.archive().genesis(), "0", this::now);
        restart();
        grow(1);
        uploader.step();
    }

    private Instant now() {
        return backups.store().advance(Duration.ZERO);
    }

    private void restart() {
        uploader = new LogUploader(mirror, backups.folder()::bucket, this::readKeys, () -> now().plus(skew));
    }

    /** A masternode may be registered right after the uploader has read the file. */
    private Optional<Bytes> readKeys() {
        Bytes file = Bytes.utf8(Integer.toString(keys));
        if (random.nextInt(6) == 0) {
            keys++;
            grow(1);
        }
        return Optional.of(file);
    }

    private void grow(int blocks) {
        for (int i = 0; i < blocks; i++) {
            mirror.grow(Character.toString('a' + random.nextInt(26)));
            keysNeeded.add(keys);
        }
    }

    @Test
    void aRestoreAtAnyMomentHasNoGapAndAllThatWasCalledSafe() throws IOException {
        int keep = 1 + random.nextInt(2);
        for (int step = 0; step < STEPS; step++) {
            backups.store().advance(Duration.ofSeconds(10));
            switch (random.nextInt(10)) {
                case 0, 1, 2 -> grow(1 + random.nextInt(6));
                case 3, 4, 5 -> IntStream.range(0, 1 + random.nextInt(5)).forEach(_ -> paid.add(mirror.pay()));
                case 6 -> keys++;
                case 7 -> skew = Duration.ofMinutes(random.nextInt(-60, 60));
                case 8 -> copy(keep);
                default -> landDelayed();
            }
            uploadWithFault();
        }
        while (!isComplete()) {
            backups.store().advance(Duration.ofSeconds(10));
            upload();
        }
        assertSafe();
        assertThat(safePayments).isEqualTo(paid);
    }

    private void copy(int keep) {
        backups.uploadNow(mirror.chain(), keep);
        inCopy = mirror.waiting();
        // A copy has the keys of its blocks; those of this test carry no file.
        IntStream.range(0, keysNeeded.size()).forEach(height -> keysNeeded.set(height, 0));
        assertSafe();
    }

    private void landDelayed() throws IOException {
        for (Map.Entry<String, byte[]> write : delayed.entrySet()) {
            backups.folder().bucket().put(write.getKey(), write.getValue());
        }
        delayed.clear();
        assertSafe();
    }

    private void uploadWithFault() {
        AtomicInteger left = new AtomicInteger(random.nextInt(8));
        backups.store()
                .observe(request -> {
                    if (request.startsWith("DONE")) {
                        assertSafe();
                    }
                    if (left.getAndDecrement() == 0) {
                        fail(request);
                    }
                });
        upload();
        backups.store().observe(_ -> {});
    }

    private void fail(String request) {
        backups.store().observe(_ -> {});
        if (request.matches("DONE .*\\.log") && random.nextBoolean()) {
            String key = request.substring("DONE ".length());
            delayed.put(key, backups.store().content(key));
            backups.folder().bucket().delete(key);
        }
        if (random.nextBoolean()) {
            throw new Killed();
        }
        throw FakeStore.refusal(507, "XMinioStorageFull");
    }

    private void upload() {
        int height = mirror.chain().length() - 1;
        Instant began = now();
        try {
            uploader.step();
        } catch (Killed _) {
            restart();
        }
        if (uploader.status().completeUntil().filter(time -> !time.isBefore(began)).isPresent()) {
            safeHeight = height;
            safePayments.addAll(paid);
            assertSafe();
        }
    }

    private boolean isComplete() {
        return safeHeight == mirror.chain().length() - 1 && safePayments.equals(paid);
    }

    private void assertSafe() {
        DownloadedLog restored = backups.store().unobserved(() -> DownloadedLog.of(backups));
        int head = restored.chain().length() - 1;
        assertThat(mirror.chain()).startsWith(restored.chain());
        assertThat(head).isGreaterThanOrEqualTo(safeHeight);
        assertThat(safePayments)
                .allMatch(txid ->
                        mirror.isInBlock(txid, head) || restored.payments().contains(txid) || inCopy.contains(txid));
        assertThat(restored.keys().isEmpty() ? 0 : Integer.parseInt(restored.keys()))
                .as("the keys for block %d", head)
                .isGreaterThanOrEqualTo(keysNeeded.get(head));
    }
}
