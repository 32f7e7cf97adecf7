package io.timecoin.operator.controller.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.operator.controller.objectstore.StoredBackup.Finished;
import io.timecoin.operator.controller.objectstore.StoredBackup.Unfinished;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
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
 * Seeded histories of uploads that are killed, refused or overtaken at any request, with and without a bucket lock. In
 * all of them, every backup that has a manifest is whole, and no block that was ever backed up is lost.
 */
@ParameterizedClass
@MethodSource("seeds")
@Tag("slow")
class GeneratedUploadsTest {
    private static final int STEPS = 12;
    private static final Duration LOCK = Duration.ofHours(60);

    /** About as many as an upload with its retention makes. */
    private static final int REQUESTS = 45;

    private enum Outcome {
        SUCCEEDED,
        FAILED,
        SHARED
    }

    /** Ends an upload as a killed process does: no handler runs. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    @Parameter private int seed;
    private final Set<String> everStored = new HashSet<>();
    private Random random;
    private FakeBackups backups;
    private int keep;
    private char nextBlock = '0';

    static IntStream seeds() {
        return IntStream.range(0, 8 * Integer.getInteger("simulation.seeds", 1));
    }

    @BeforeEach
    void createStore(@TempDir Path directory) {
        // Neighbouring seeds would begin with the same draws.
        random = new Random(new Random(seed).nextLong());
        keep = 1 + random.nextInt(3);
        backups = FakeBackups.in(directory, seed % 2 == 0 ? Duration.ZERO : LOCK);
    }

    @Test
    void oneWriterIsNeverReportedAndARestoreFollowsItsRewinds() throws IOException {
        String chain = grow("");
        for (int step = 0; step < STEPS; step++) {
            boolean rewinds = random.nextInt(4) == 0;
            chain = rewinds ? grow(chain.substring(0, 1 + random.nextInt(chain.length()))) : growOrHalt(chain);

            Outcome outcome = uploadWithFault(chain, this::fail);

            assertThat(outcome).isNotEqualTo(Outcome.SHARED);
            if (outcome == Outcome.SUCCEEDED) {
                assertThat(backups.restore()).isEqualTo(chain);
            }
        }
    }

    @Test
    void twoWritersAreReportedAndLoseNothingUntilOneIsDropped() throws IOException {
        String fork = grow("");
        String[] chains = {grow(fork), grow(fork)};
        // In a third of the histories, neither chain is halted.
        int halted = random.nextInt(3);
        boolean isReported = false;
        for (int step = 0; step < STEPS; step++) {
            int writer = random.nextInt(2);
            Arrays.setAll(chains, one -> one == halted ? chains[one] : grow(chains[one]));
            List<String> before = backups.stored();
            boolean overlaps = random.nextInt(3) == 0;

            Outcome outcome = uploadWithFault(chains[writer], overlaps ? () -> upload(chains[1 - writer]) : this::fail);

            if (isReported) {
                assertThat(outcome).isNotEqualTo(Outcome.SUCCEEDED);
                assertThat(backups.stored()).containsAll(before);
                assertThatThrownBy(backups::restore).hasMessageContaining("name the one");
            }
            isReported |= outcome == Outcome.SHARED && !overlaps;
        }
        String real = grow(chains[0]);
        String rehearsal = grow(chains[1]);
        upload(real);
        upload(rehearsal);
        assertThat(upload(grow(real))).isEqualTo(Outcome.SHARED);

        backups.folder().markDropped(backups.nameOf(rehearsal));
        assertRecovers(backups.stored().getLast());
    }

    private void assertRecovers(String real) throws IOException {
        assertThat(upload(real)).isEqualTo(Outcome.SUCCEEDED);
        backups.store().advance(LOCK);
        assertThat(upload(real)).isEqualTo(Outcome.SUCCEEDED);

        assertThat(backups.restore()).isEqualTo(real);
        assertThat(backups.folder().backups()).hasSizeLessThanOrEqualTo(keep + 1).allMatch(Finished.class::isInstance);
    }

    private String grow(String chain) {
        return chain + nextBlock++;
    }

    private String growOrHalt(String chain) {
        return random.nextBoolean() ? grow(chain) : chain;
    }

    private void fail() {
        if (random.nextBoolean()) {
            throw new Killed();
        }
        throw FakeStore.refusal(503, "ServiceUnavailable");
    }

    /** Uploads some hours later. The fault strikes at one request, unless the upload needs fewer. */
    private Outcome uploadWithFault(String chain, Runnable fault) {
        backups.store().advance(Duration.ofHours(random.nextInt(36)));
        AtomicInteger left = new AtomicInteger(random.nextInt(REQUESTS));
        backups.store()
                .observe(_ -> {
                    everStored.addAll(backups.stored());
                    if (left.getAndDecrement() == 0) {
                        fault.run();
                    }
                });
        Outcome outcome = upload(chain);
        backups.store().observe(_ -> {});
        assertThat(backups.folder().backups())
                .allMatch(backup ->
                        backup instanceof Unfinished || (backup instanceof Finished whole && whole.damage().isEmpty()));
        return outcome;
    }

    private Outcome upload(String chain) {
        Outcome outcome = Outcome.SUCCEEDED;
        try {
            backups.uploadNow(chain, keep);
        } catch (Killed _) {
            outcome = Outcome.FAILED;
        } catch (ObjectStoreException e) {
            outcome = e.exitCode() == ObjectStoreException.SHARED_PREFIX ? Outcome.SHARED : Outcome.FAILED;
        }
        List<String> stored = backups.stored();
        assertThat(everStored)
                .as("all that was backed up is in %s", stored)
                .allMatch(blocks -> stored.stream().anyMatch(kept -> kept.startsWith(blocks)));
        return outcome;
    }
}
