package io.timecoin.node.store.db;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Sha256;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** If a lookup missed a lock, its coin could be approved twice. */
class EvictedKeyFilterTest {
    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(
            ints = {
                0,
                1,
                EvictedKeyFilter.MAX_PRELOADED_KEYS,
                EvictedKeyFilter.MAX_PRELOADED_KEYS + 1,
                3 * EvictedKeyFilter.MAX_PRELOADED_KEYS
            })
    void rowsOfAnEarlierStartAndOfThisOneAreFound(int earlier) {
        List<Bytes> keys =
                IntStream.range(0, earlier + 2)
                        .mapToObj(number -> Bincode.encode(new OutPoint(Sha256.hash(LittleEndian.u32(number)), number)))
                        .toList();
        try (Database database = Database.create(directory.resolve("chain"))) {
            put(database, keys.subList(0, earlier));
        }

        try (Database database = Database.open(directory.resolve("chain"))) {
            put(database, keys.subList(earlier, earlier + 1));
            assertThat(database.rows().get(Column.LOCKS, keys.getLast())).isEmpty();
            put(database, List.of(keys.getLast()));

            assertThat(database.rows().getAll(Column.LOCKS, keys)).hasSameSizeAs(keys);
            assertThat(keys).allMatch(key -> database.rows().get(Column.LOCKS, key).isPresent());
        }
    }

    @Test
    void aColumnIsSurelyEmptyOnlyUntilItHasARowInThisStartOrAnEarlierOne() {
        try (Database database = Database.create(directory.resolve("chain"))) {
            assertThat(database.rows().isKnownEmpty(Column.LOCKS)).isTrue();

            put(database, List.of(Bytes.utf8("key")));

            assertThat(database.rows().isKnownEmpty(Column.LOCKS)).isFalse();
        }
        try (Database database = Database.open(directory.resolve("chain"))) {
            assertThat(database.rows().isKnownEmpty(Column.LOCKS)).isFalse();
            assertThat(database.rows().isKnownEmpty(Column.PENDING)).isTrue();
        }
    }

    private static void put(Database database, List<Bytes> keys) {
        database.write(writes -> keys.forEach(key -> writes.put(Column.LOCKS, key, Bytes.EMPTY)));
    }
}
