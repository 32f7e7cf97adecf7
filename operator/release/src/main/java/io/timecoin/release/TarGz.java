package io.timecoin.release;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;

/**
 * Writes a reproducible {@code .tar.gz} in which root owns every entry.
 *
 * @param time the timestamp of every entry
 */
record TarGz(Instant time) {
    private static final int PROGRAM = 0755;
    private static final int FILE = 0644;

    /** Writes the archive. The prefix precedes every path, and is empty or ends with a slash. */
    void write(OutputStream out, String prefix, SortedMap<String, PackageEntry> tree) throws IOException {
        GzipCompressorOutputStream zipped = new GzipCompressorOutputStream(out);
        TarArchiveOutputStream tar = new TarArchiveOutputStream(zipped, StandardCharsets.UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
        Set<String> folders = new HashSet<>();
        for (Map.Entry<String, PackageEntry> entry : tree.entrySet()) {
            String path = prefix + entry.getKey();
            for (int slash = path.indexOf('/'); slash > 0; slash = path.indexOf('/', slash + 1)) {
                if (folders.add(path.substring(0, slash + 1)) && slash > 1) {
                    begin(tar, new TarArchiveEntry(path.substring(0, slash + 1)), PROGRAM);
                    tar.closeArchiveEntry();
                }
            }
            write(tar, path, entry.getValue());
            tar.closeArchiveEntry();
        }
        tar.finish();
        zipped.finish();
    }

    private void write(TarArchiveOutputStream tar, String path, PackageEntry content) throws IOException {
        switch (content) {
            case PackageEntry.Copy(Path source) -> {
                TarArchiveEntry entry = new TarArchiveEntry(path);
                entry.setSize(Files.size(source));
                begin(tar, entry, Files.isExecutable(source) ? PROGRAM : FILE);
                Files.copy(source, tar);
            }
            case PackageEntry.Text(String text) -> {
                byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                TarArchiveEntry entry = new TarArchiveEntry(path);
                entry.setSize(bytes.length);
                begin(tar, entry, FILE);
                tar.write(bytes);
            }
            case PackageEntry.Link(String target) -> {
                TarArchiveEntry entry = new TarArchiveEntry(path, TarArchiveEntry.LF_SYMLINK);
                entry.setLinkName(target);
                begin(tar, entry, 0777);
            }
        }
    }

    private void begin(TarArchiveOutputStream tar, TarArchiveEntry entry, int mode) throws IOException {
        entry.setMode(mode);
        entry.setModTime(time.toEpochMilli());
        entry.setUserId(0);
        entry.setGroupId(0);
        entry.setNames("root", "root");
        tar.putArchiveEntry(entry);
    }
}
