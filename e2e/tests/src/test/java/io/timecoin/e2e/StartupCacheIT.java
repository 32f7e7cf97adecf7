package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.timecoin.timenet.image.Architecture;
import io.timecoin.timenet.image.Distribution;
import io.timecoin.timenet.image.NativeCode;
import io.timecoin.timenet.image.StartupCache;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The node of a release starts from its startup cache, and also starts if it cannot use that cache. */
@Order(2)
class StartupCacheIT {
    private static final String FROM_CACHE = " source: shared objects file";
    private static final String MAIN_FROM_CACHE = Distribution.MAIN_CLASS + FROM_CACHE;

    @TempDir static Path folder = Path.of("");

    enum Damage {
        MISSING,
        EMPTY,
        TRUNCATED,
        OTHER_JVM,
        OTHER_JAR,
        OTHER_TIMESTAMP
    }

    @BeforeAll
    static void unpack() throws IOException {
        untar(CurrentRelease.get().file(".tar.gz"), folder);
    }

    @Test
    void theImageLoadsItsCache(@TempDir Path work) throws IOException {
        CurrentRelease release = CurrentRelease.get();
        Path root = Files.createDirectory(work.resolve("root"));
        untar(release.archive("time-node"), work);
        JsonNode manifest = new ObjectMapper().readTree(work.resolve("manifest.json").toFile());
        manifest.at("/0/Layers").forEach(layer -> untar(work.resolve(layer.asText()), root));
        List<String> command = new ArrayList<>();
        release.nodeConfig()
                .at("/config/Entrypoint")
                .forEach(word -> command.add(word.asText().replace("/app/", root + "/app/")));
        command.set(0, root + JavaBaseImage.JAVA_HOME + "/bin/java");

        assertThat(loadedClasses(command, "")).contains(MAIN_FROM_CACHE);
    }

    @Test
    void thePackageLoadsItsCacheInAnyFolder() throws IOException {
        assertThat(loadedClasses(launcher(home()), "")).contains(MAIN_FROM_CACHE);
    }

    @Test
    void theSameJarsInAnotherFolderGiveTheSameCache(@TempDir Path work) throws IOException {
        Distribution node =
                Distribution.ofCheckout(home())
                        .shipped(new NativeCode(Architecture.current(), work), work, Optional.empty());
        Path again = work.resolve("cache");

        new StartupCache(home().resolve("java/bin/java"), System.out::println)
                .write(work, node.jars(), node.jvmFlags(), again);

        assertThat(Files.mismatch(again, cache(home()))).isEqualTo(-1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-Xshare:off",
                "-XX:AOTMode=off",
                "-XX:AOTCache=/nowhere",
                "-XX:SharedArchiveFile=/nowhere",
                "-XX:-UseSerialGC -XX:+UseG1GC",
                "-XX:-UseSerialGC -XX:+UseZGC",
                "-XX:-UseCompactObjectHeaders",
                "-Xmx40g"
            })
    void aNodeStartsWithTheUsersOwnOptions(String options) throws IOException {
        assertThat(loadedClasses(launcher(home()), options)).contains(Distribution.MAIN_CLASS);
    }

    @ParameterizedTest
    @EnumSource
    void aNodeStartsWithoutAnUnusableCache(Damage damage, @TempDir Path work) throws IOException {
        Path copy = work.resolve("copy");
        Command.run("cp", "-pR", home().toString(), copy.toString());
        Path cache = cache(copy);
        Path jar = copy.resolve("node-image/node/target/time-node.jar");
        switch (damage) {
            case MISSING -> Files.delete(cache);
            case EMPTY -> truncate(cache, 0);
            case TRUNCATED -> truncate(cache, Files.size(cache) / 2);
            case OTHER_JVM -> changeJvmName(cache);
            case OTHER_JAR -> {
                FileTime time = Files.getLastModifiedTime(jar);
                Files.write(jar, new byte[1], StandardOpenOption.APPEND);
                Files.setLastModifiedTime(jar, time);
            }
            case OTHER_TIMESTAMP -> Files.setLastModifiedTime(jar, FileTime.from(Instant.EPOCH));
        }

        assertThat(loadedClasses(launcher(copy), "")).contains(Distribution.MAIN_CLASS).doesNotContain(MAIN_FROM_CACHE);
    }

    private static void truncate(Path file, long size) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(size);
        }
    }

    /** The header of a cache names the build of the JVM that wrote it. */
    private static void changeJvmName(Path cache) throws IOException {
        byte[] bytes = Files.readAllBytes(cache);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("64-Bit Server VM")]++;
        Files.write(cache, bytes);
    }

    /**
     * Checks that the node prints its version and nothing else, and returns the JVM's log of the classes that it
     * loaded.
     */
    private static String loadedClasses(List<String> node, String options) throws IOException {
        Path log = Files.createTempDirectory(folder, "log-").resolve("classes");
        ProcessBuilder command = new ProcessBuilder(new ArrayList<>(node));
        command.command().add("--version");
        command.environment().put("_JAVA_OPTIONS", "-Xlog:class+load:file=" + log + " " + options);

        assertThat(Command.run(command).lines().filter(line -> !line.startsWith("Picked up ")))
                .singleElement()
                .asString()
                .startsWith("time-node ");
        return Files.readString(log);
    }

    private static Path home() {
        return folder.resolve("time-" + CurrentRelease.VERSION + "/lib/time-coin");
    }

    private static Path cache(Path home) {
        return home.resolve("java").resolve(StartupCache.IN_JAVA_HOME);
    }

    private static List<String> launcher(Path home) {
        return List.of(home.resolve("time-node").toString());
    }

    private static void untar(Path archive, Path into) {
        Command.run("tar", "-xf", archive.toString(), "-C", into.toString());
    }
}
