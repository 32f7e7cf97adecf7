package io.timecoin.operator.controller.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.backup.DownloadLayout;
import io.timecoin.node.backup.LogEntry;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a restore gets from a {@link FakeStore}. It fails wherever the node would find a gap.
 *
 * @param chain as in {@link FakeMirror}
 * @param payments those in the entries
 */
record DownloadedLog(String chain, Set<Hash> payments, String keys) {
    static DownloadedLog of(FakeBackups backups, Optional<String> folder, Optional<String> lastEntry)
            throws IOException {
        Path target = Files.createTempDirectory(backups.archive().directory(), "restore");
        new Download(backups.folder(), target, true).run(folder, lastEntry);
        Path continuous = target.resolve(DownloadLayout.CONTINUOUS);
        Path backup = Files.exists(continuous) ? continuous : target;
        StringBuilder chain = new StringBuilder(read(backup.resolve("chain/blocks"), "0"));
        int copyHeight = chain.length() - 1;
        Set<Hash> payments = new HashSet<>();
        for (Path file : entries(backup.resolve(DownloadLayout.LOG))) {
            LogEntry entry = LogEntry.fromBytes(Bytes.wrap(Files.readAllBytes(file)));
            entry.previous()
                    .filter(previous -> previous.isNeededWith(copyHeight))
                    .ifPresent(previous -> assertThat(file.resolveSibling(previous.toString())).exists());
            assertThat(entry.parent().height()).as("the parent of %s", file).isLessThan(chain.length());
            for (long height = chain.length(); height <= entry.head().height(); height++) {
                chain.append((char) entry.hashAt(height).orElseThrow().bytes().get(0));
            }
            entry.payments().forEach(payment -> payments.add(payment.txid()));
        }
        return new DownloadedLog(chain.toString(), payments, read(backup.resolve(DownloadLayout.KEYS), ""));
    }

    static DownloadedLog of(FakeBackups backups) throws IOException {
        return of(backups, Optional.empty(), Optional.empty());
    }

    private static String read(Path file, String otherwise) throws IOException {
        return Files.exists(file) ? Files.readString(file) : otherwise;
    }

    private static List<Path> entries(Path log) throws IOException {
        if (!Files.exists(log)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(log)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
