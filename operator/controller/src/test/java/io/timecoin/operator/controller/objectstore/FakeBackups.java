package io.timecoin.operator.controller.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Runs the real upload and download on a {@link FakeStore}. A backup is known by its blocks, as in {@link TestArchive}.
 */
record FakeBackups(FakeStore store, ChainFolder folder, TestArchive archive) {
    static FakeBackups in(Path directory, Duration lock) {
        FakeStore store = new FakeStore(lock);
        TestArchive archive = TestArchive.of(directory, "testnet");
        return new FakeBackups(store, new ChainFolder(store.bucket(), archive.genesis().hash()), archive);
    }

    /** Uploads a day after the last upload, and returns the result. */
    String upload(String blocks, int keep) {
        store.advance(Duration.ofDays(1));
        return uploadNow(blocks, keep);
    }

    String uploadNow(String blocks, int keep) {
        try {
            TestArchive own = new TestArchive(newDirectory(), archive.genesis()).write(blocks);
            return new Upload(folder, LocalBackup.latest(own.directory()), Upload.ABANDONED_AFTER)
                    .run(store.advance(Duration.ofSeconds(1)), keep);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String restore() throws IOException {
        return restore(Optional.empty());
    }

    String restore(Optional<String> name) throws IOException {
        Path target = newDirectory();
        new Download(folder, target, false).run(name, Optional.empty());
        return Files.readString(target.resolve("chain/blocks"));
    }

    /** Returns the blocks of each backup that has a manifest, oldest first. */
    List<String> stored() {
        return names().stream().map(this::blocksOf).toList();
    }

    String nameOf(String blocks) {
        return names().stream().filter(name -> blocksOf(name).equals(blocks)).findFirst().orElseThrow();
    }

    private List<String> names() {
        return store.keys().stream()
                .filter(key -> key.endsWith("/" + ChainFolder.MANIFEST))
                .map(key -> key.split("/", -1)[1])
                .toList();
    }

    private String blocksOf(String name) {
        return new String(store.content(folder.key(name, "chain/blocks")), UTF_8);
    }

    private Path newDirectory() throws IOException {
        return Files.createTempDirectory(archive.directory(), "run");
    }
}
