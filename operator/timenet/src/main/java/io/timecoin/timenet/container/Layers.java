package io.timecoin.timenet.container;

import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FileEntry;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import io.timecoin.timenet.image.NativeCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates image layers. Files keep their permissions and their modification time, to the second, because an AOT cache
 * is valid only for jars with the same timestamps.
 */
final class Layers {
    /** The owner of read-only files. */
    private static final String ROOT = "0:0";

    private Layers() {}

    /** Creates a layer in which files keep their paths from this machine. */
    static FileEntriesLayer inPlace(String name, Collection<Path> files) throws IOException {
        FileEntriesLayer.Builder layer = FileEntriesLayer.builder().setName(name);
        for (Path file : files) {
            layer.addEntry(entry(file, file, ROOT));
        }
        return layer.build();
    }

    /** Creates a layer from a directory tree. */
    static FileEntriesLayer tree(String name, Path folder, Path inImage) throws IOException {
        FileEntriesLayer.Builder layer = FileEntriesLayer.builder().setName(name);
        try (Stream<Path> entries = Files.walk(folder)) {
            for (Path entry : entries.sorted().toList()) {
                Path path = inImage.resolve(folder.relativize(entry).toString());
                layer.addEntry(entry(entry, path, ROOT));
            }
        }
        return layer.build();
    }

    /** Creates a layer with the files in one directory of the image. */
    static FileEntriesLayer files(String name, List<Path> files, Path inImage) throws IOException {
        FileEntriesLayer.Builder layer = FileEntriesLayer.builder().setName(name);
        for (Path file : files) {
            layer.addEntry(entry(file, inImage.resolve(file.getFileName()), ROOT));
        }
        return layer.build();
    }

    /** Creates a layer with one file at the given path. */
    static FileEntriesLayer file(String name, Path file, Path inImage) throws IOException {
        return FileEntriesLayer.builder()
                .setName(name)
                .addEntry(entry(file, inImage, ROOT))
                .build();
    }

    /** The same layer without native code of other platforms. */
    static FileEntriesLayer shippable(FileEntriesLayer layer, NativeCode nativeCode)
            throws IOException {
        FileEntriesLayer.Builder shipped = FileEntriesLayer.builder().setName(layer.getName());
        for (FileEntry entry : layer.getEntries()) {
            shipped.addEntry(
                    nativeCode.shippable(entry.getSourceFile()),
                    entry.getExtractionPath(),
                    entry.getPermissions(),
                    entry.getModificationTime(),
                    entry.getOwnership());
        }
        return shipped.build();
    }

    /** Creates an entry for an empty directory that the program can write to. */
    static FileEntry writable(Path emptyFolder, Path inImage) throws IOException {
        return entry(emptyFolder, inImage, ContainerImage.USER);
    }

    private static FileEntry entry(Path file, Path inImage, String owner) throws IOException {
        return new FileEntry(
                file,
                AbsoluteUnixPath.fromPath(inImage),
                FilePermissions.fromPosixFilePermissions(Files.getPosixFilePermissions(file)),
                Files.getLastModifiedTime(file).toInstant(),
                owner);
    }
}
