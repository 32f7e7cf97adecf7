package io.timecoin.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.core.event.Write;
import io.timecoin.node.store.error.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens stores damaged by a crash or a bad disk. {@code -Dstore.everyByte=1} tries every byte offset, which takes a few
 * minutes.
 */
class CrashAnywhereTest {
    private static final int BLOCKS = 4;

    /** The distance between the tested log offsets. It is prime, so that it cannot align with a pattern. */
    private static final int STEP = Integer.getInteger("store.everyByte", 499);

    /** Offsets this close to the end of a batch are tested too: RocksDB's record header has seven bytes. */
    private static final int HEADER = 7;

    private static final int FLIPS = 60;

    /** The unit that a disk writes atomically. */
    private static final int SECTOR = 512;

    @TempDir private Path directory;

    private final TestChain chain = new TestChain();

    /** The log's length after each batch. */
    private final List<Integer> ends = new ArrayList<>();

    private Path written() throws IOException {
        Path place = directory.resolve("written");
        ChainStore store = ChainStore.open(place, chain.identity());
        for (int i = 0; i < BLOCKS; i++) {
            store.write(List.of(new Write.SaveRecord(TestChain.record(i).toBytes()), chain.next()));
            ends.add((int) Files.size(longest(place, ".log")));
        }
        store.close();
        return place;
    }

    @Test
    @Tag("slow")
    void whereverTheLogEndsAWholeNumberOfBatchesIsThere() throws IOException {
        Path written = written();
        Path log = longest(written, ".log");
        byte[] whole = Files.readAllBytes(log);
        for (int length : cuts(whole.length)) {
            Path crashed = copy(written, "cut-" + length);
            byte[] rest = Arrays.copyOf(whole, length);
            Files.write(crashed.resolve("chain").resolve(log.getFileName()), rest);
            long batches = ends.stream().filter(end -> end <= length).count();

            assertThat(heightUnlessRefused(crashed))
                    .as("cut at byte " + length)
                    .isEqualTo(OptionalLong.of(batches - 1));
        }
    }

    private NavigableSet<Integer> cuts(int whole) {
        NavigableSet<Integer> cuts = new TreeSet<>();
        for (int length = 0; length <= whole; length += STEP) {
            cuts.add(length);
        }
        for (int end : ends) {
            IntStream.of(end - 1, end, end + 1, end + HEADER, end + HEADER + 1)
                    .filter(length -> length <= whole)
                    .forEach(cuts::add);
        }
        return cuts;
    }

    /** A file's length may reach the disk before its content does. */
    @Test
    void aLastWriteOfWhichSectorsAreMissingIsNone() throws IOException {
        Path written = written();
        Path log = longest(written, ".log");
        int length = (int) Files.size(log);
        for (int from = Math.ceilDiv(ends.get(BLOCKS - 2), SECTOR) * SECTOR; from < length; from += SECTOR) {
            Path crashed = copy(written, "torn-" + from);
            byte[] bytes = Arrays.copyOf(Arrays.copyOf(Files.readAllBytes(log), from), length);
            Files.write(crashed.resolve("chain").resolve(log.getFileName()), bytes);

            assertThat(heightUnlessRefused(crashed))
                    .as("nothing written from byte " + from)
                    .isEqualTo(OptionalLong.of(BLOCKS - 2));
        }
    }

    @Test
    @Tag("slow")
    void aFlippedBitAnywhereIsRefusedInOneLineOrChangesNothing() throws IOException {
        Path written = written();
        Random random = new Random(7);
        List<Path> files = files(written.resolve("chain"));
        int refused = 0;
        for (int i = 0; i < FLIPS; i++) {
            Path damaged = copy(written, "flip-" + i);
            Path file = damaged.resolve("chain").resolve(files.get(random.nextInt(files.size())).getFileName());
            byte[] content = Files.readAllBytes(file);
            if (content.length == 0) {
                continue;
            }
            content[random.nextInt(content.length)] ^= (byte) (1 << random.nextInt(8));
            Files.write(file, content);
            refused += heightUnlessRefused(damaged).isEmpty() ? 1 : 0;
        }

        assertThat(refused).as("some flips must hit data").isPositive();
    }

    /** RocksDB itself would never return from such a file. */
    @Test
    void aRecordWithTheTypeOfARecycledFileIsRefused() throws IOException {
        Path written = written();
        List<Path> logs =
                files(written.resolve("chain")).stream()
                        .map(Path::getFileName)
                        .filter(name -> name.toString().matches("MANIFEST-.*|.*\\.log"))
                        .toList();
        assertThat(logs).hasSize(2);
        for (Path name : logs) {
            Path damaged = copy(written, "recycled-" + name);
            Path file = damaged.resolve("chain").resolve(name);
            byte[] content = Files.readAllBytes(file);
            int second = 7 + Byte.toUnsignedInt(content[4]) + 256 * Byte.toUnsignedInt(content[5]);
            content[second + 6] = 5;
            Files.write(file, content);

            assertThat(heightUnlessRefused(damaged)).as(name.toString()).isEmpty();
        }
    }

    @Test
    void aMissingFileIsNeverTakenForANewStore() throws IOException {
        Path written = written();
        for (Path file : files(written.resolve("chain"))) {
            Path damaged = copy(written, "without-" + file.getFileName());
            Files.delete(damaged.resolve("chain").resolve(file.getFileName()));

            assertThat(heightUnlessRefused(damaged))
                    .as("without " + file.getFileName())
                    .isIn(OptionalLong.of(BLOCKS - 1), OptionalLong.empty());
        }
    }

    /**
     * Returns the height of a store that opens with the written content (-1 before the first block), or empty if it is
     * refused with a one-line error. As after a crash, a damaged log tail may be lost, but only in whole batches.
     */
    private OptionalLong heightUnlessRefused(Path place) {
        try (ChainStore store = ChainStore.open(place, chain.identity())) {
            StoredState state = store.load();
            long found = state.head().map(head -> head.height()).orElse(-1L);
            assertThat(store.verify()).isEqualTo(found + 1);
            if (found >= 0) {
                assertThat(state.head()).contains(chain.commits().get((int) found).after());
                assertThat(state.consensusRecord()).contains(TestChain.record(found));
            } else {
                assertThat(state.consensusRecord()).isEmpty();
            }
            return OptionalLong.of(found);
        } catch (StoreException refused) {
            assertThat(refused.toString().lines()).hasSize(1);
            assertThat(refused).hasMessageContaining("time-node resync");
            return OptionalLong.empty();
        }
    }

    private Path copy(Path from, String name) throws IOException {
        Path to = directory.resolve(name);
        Files.createDirectories(to.resolve("chain"));
        for (Path file : files(from.resolve("chain"))) {
            Files.copy(file, to.resolve("chain").resolve(file.getFileName()));
        }
        return to;
    }

    private static Path longest(Path place, String ending) throws IOException {
        Path longest = place;
        long size = -1;
        for (Path file : files(place.resolve("chain"))) {
            if (file.toString().endsWith(ending) && Files.size(file) > size) {
                longest = file;
                size = Files.size(file);
            }
        }
        return longest;
    }

    /** Excludes RocksDB's diagnostic logs. */
    private static List<Path> files(Path place) throws IOException {
        try (Stream<Path> files = Files.list(place)) {
            return files.filter(file -> !file.getFileName().toString().startsWith("LOG")).sorted().toList();
        }
    }
}
