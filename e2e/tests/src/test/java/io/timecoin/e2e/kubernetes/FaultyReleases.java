package io.timecoin.e2e.kubernetes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.cloud.tools.jib.api.CacheDirectoryCreationException;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.api.TarImage;
import io.timecoin.e2e.SharedImages;
import io.timecoin.node.app.Main;
import io.timecoin.node.finality.approval.Approvals;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Images whose node differs from this build's by one defect in its code. */
final class FaultyReleases {
    /** Its voters approve the probe, and report that they approve payments, but vote for none. */
    static final String IGNORES_PAYMENTS = "time-node:1.8.0-ignores-payments";

    /** Its nodes crash three minutes after each start. It also has {@link VersionCheck}. */
    static final String CRASHES_LATER = "time-node:1.8.0-crashes-later";

    /** The folder of an image's jars. */
    static final String LIBRARIES = "/app/lib/";

    private FaultyReleases() {}

    /** Builds the archives in this folder. */
    static List<Path> build(Path folder) throws IOException {
        Path ignoring = copy(Approvals.class, folder);
        rewrite(ignoring, Approvals.class, "add", (code, _) -> code.return_());

        Path crashing = copy(Main.class, folder);
        rewrite(
                crashing,
                Main.class,
                "main",
                (code, original) -> {
                    code.invokestatic(ClassDesc.of(LateCrash.class.getName()), "arm", ConstantDescs.MTD_void);
                    original.forEach(code);
                });
        add(crashing, LateCrash.class);
        add(crashing, VersionCheck.class);

        Path base = SharedImages.productArchives().getFirst();
        return List.of(
                derive(base, IGNORES_PAYMENTS, List.of(ignoring), folder),
                derive(base, CRASHES_LATER, List.of(crashing), folder));
    }

    /** Returns the archive of an image under another name, in which these jars replace those of their names. */
    static Path derive(Path base, String image, List<Path> jars, Path folder) throws IOException {
        Path archive = folder.resolve(image.replace(':', '-') + ".tar");
        try {
            Jib.from(TarImage.at(base))
                    .addLayer(jars, LIBRARIES)
                    .containerize(
                            Containerizer.to(TarImage.at(archive).named(image))
                                    .setOfflineMode(true)
                                    .setBaseImageLayersCache(folder.resolve("layers"))
                                    .setApplicationLayersCache(folder.resolve("layers")));
        } catch (InvalidImageReferenceException
                | InterruptedException
                | RegistryException
                | CacheDirectoryCreationException
                | ExecutionException e) {
            throw new IOException("cannot build " + image, e);
        }
        return archive;
    }

    /** Copies the jar of the node's distribution that has this class. */
    private static Path copy(Class<?> type, Path folder) throws IOException {
        Path target = Path.of(System.getProperty("timenet.home", "../.."), "node-image/node/target");
        try (Stream<Path> libraries = Files.list(target.resolve("lib"))) {
            for (Path jar : Stream.concat(Stream.of(target.resolve("time-node.jar")), libraries).toList()) {
                try (FileSystem content = FileSystems.newFileSystem(jar)) {
                    if (Files.exists(content.getPath(entryOf(type)))) {
                        return Files.copy(jar, folder.resolve(jar.getFileName()));
                    }
                }
            }
        }
        throw new IOException("no jar of the node has " + type.getName());
    }

    private static void rewrite(Path jar, Class<?> type, String method, BiConsumer<CodeBuilder, CodeModel> body)
            throws IOException {
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Path entry = content.getPath(entryOf(type));
            ClassModel original = ClassFile.of().parse(Files.readAllBytes(entry));
            assertThat(original.methods())
                    .filteredOn(one -> one.methodName().equalsString(method))
                    .as("the methods %s of %s", method, type)
                    .hasSize(1);
            ClassTransform change =
                    ClassTransform.transformingMethods(
                            one -> one.methodName().equalsString(method),
                            (builder, part) -> {
                                if (part instanceof CodeModel code) {
                                    builder.withCode(next -> body.accept(next, code));
                                } else {
                                    builder.with(part);
                                }
                            });
            Files.write(entry, ClassFile.of().transformClass(original, change));
        }
    }

    private static void add(Path jar, Class<?> type) throws IOException {
        try (FileSystem content = FileSystems.newFileSystem(jar);
                InputStream code = requireNonNull(type.getClassLoader().getResourceAsStream(entryOf(type)))) {
            Path entry = content.getPath(entryOf(type));
            Files.createDirectories(entry.getParent());
            Files.copy(code, entry);
        }
    }

    private static String entryOf(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }
}
