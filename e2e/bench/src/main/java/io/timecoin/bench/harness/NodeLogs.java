package io.timecoin.bench.harness;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds and copies the logs of a benchmark's processes, without their keys and data. */
final class NodeLogs {
    /** A log or a rotated one. RocksDB's write-ahead logs have only digits before the suffix. */
    private static final Pattern NAME = Pattern.compile(".*\\D.*\\.log(\\.\\d+)?");

    private NodeLogs() {}

    /** Returns the logs below a folder, if it exists. A running node may delete files meanwhile. */
    static List<Path> below(Path folder) throws IOException {
        List<Path> logs = new ArrayList<>();
        Files.walkFileTree(
                folder,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        if (NAME.matcher(file.getFileName().toString()).matches()) {
                            logs.add(file);
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException cause) throws IOException {
                        if (cause instanceof NoSuchFileException) {
                            return FileVisitResult.CONTINUE;
                        }
                        throw cause;
                    }
                });
        return logs;
    }

    /** Copies the logs below one folder to the same places below another. */
    static void copy(Path from, Path to) throws IOException {
        for (Path log : below(from)) {
            Path copy = to.resolve(from.relativize(log));
            Files.createDirectories(copy.resolveSibling(""));
            Files.copy(log, copy, StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
