package io.timecoin.cli.context;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.timecoin.api.file.Fsync;
import io.timecoin.cli.CommandException;
import io.timecoin.wallet.SafeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads and writes the files of the state folder.
 *
 * <p>Each write goes to a temporary file that is then renamed, so that a reader, or the next start after a power cut,
 * sees the old content or the new one and never a part.
 */
public final class StateFiles {
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .addModule(new JavaTimeModule())
                    .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .build();

    private StateFiles() {}

    /** Reads a file; empty if it does not exist. */
    public static Optional<String> readText(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        } catch (CharacterCodingException e) {
            throw damaged(file, "it is not UTF-8 text");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates a file that only its owner can read. */
    public static void createSecret(Path file, String text) throws IOException {
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        SafeFile.write(file, text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Replaces a file. The content survives a power cut once this returns. */
    public static void writeText(Path file, String text) {
        try {
            Fsync.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
            SafeFile.write(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Replaces a file that matters only while its processes run, without fsync. Read it with {@link #readTransient}.
     */
    public static void writeTransient(Path file, String text) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            SafeFile.writeUnsynced(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses a JSON file that can be made again; empty if it does not exist or is damaged. */
    public static <T> Optional<T> readTransient(Path file, Class<T> type) {
        try {
            return read(file, type);
        } catch (CommandException damaged) {
            return Optional.empty();
        }
    }

    /** Parses a JSON file; empty if it does not exist. */
    public static <T> Optional<T> read(Path file, Class<T> type) {
        return readText(file).map(text -> parse(file, text, type));
    }

    public static void write(Path file, Object value) {
        writeText(file, toJson(value) + "\n");
    }

    public static String toJson(Object value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JacksonException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <T> T parse(Path file, String text, Class<T> type) {
        try {
            return Optional.ofNullable(JSON.readValue(text, type))
                    .orElseThrow(() -> damaged(file, "it holds no value"));
        } catch (JacksonException e) {
            throw damaged(file, text.isBlank() ? "it is empty" : e.getOriginalMessage());
        }
    }

    private static CommandException damaged(Path file, String problem) {
        return CommandException.failed(file + " is damaged (" + problem + "); restore or remove it");
    }

    /** Lists the sorted names in a folder, except hidden ones; empty if the folder does not exist. */
    public static List<String> names(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lists the paths of a folder's {@link #names}. */
    public static List<Path> entries(Path folder) {
        return names(folder).stream().map(folder::resolve).toList();
    }

    /** Deletes a file, if it exists. */
    public static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Durably moves a finished folder into place. If another process got there first, its copy is kept. */
    public static void moveOnce(Path made, Path place) throws IOException {
        try {
            Fsync.rename(made, place);
        } catch (IOException e) {
            deleteTree(made);
            if (!Files.isDirectory(place)) {
                throw e;
            }
        }
    }

    /** Deletes a folder recursively, if it exists. */
    public static void deleteTree(Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> entries = Files.walk(folder)) {
            for (Path entry : entries.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(entry);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
