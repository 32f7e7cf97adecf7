package io.timecoin.node.store.db;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Utxo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Creates damaged node data. */
public final class DamagedStore {
    private DamagedStore() {}

    /** Copies a running node's data as a kill would leave it, with nothing closed. */
    public static void asKilled(Path running, Path copy) throws IOException {
        try (Stream<Path> walk = Files.walk(running)) {
            for (Path source : walk.toList()) {
                Files.copy(source, copy.resolve(running.relativize(source)));
            }
        }
    }

    /** Increases an output's value by one unit, in a way that no checksum detects. */
    public static void enrich(Path directory, Utxo utxo) {
        Utxo richer = new Utxo(utxo.outpoint(), utxo.value() + 1, utxo.scriptPubkey(), utxo.address());
        try (Database database = Database.open(directory.resolve("chain"))) {
            database.write(writes -> writes.put(Column.UTXOS, Bincode.encode(utxo.outpoint()), Bincode.encode(richer)));
        }
    }
}
