package io.timecoin.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Provides the version for {@code --version}, which Maven takes from the root pom. */
public final class Version implements IVersionProvider {
    /** Such as {@code 1.2.3}; also the default tag of images. */
    public static final String NUMBER = read();

    @Spec private CommandSpec command = CommandSpec.create();

    @Override
    public String[] getVersion() {
        return new String[] {command.root().name() + " " + NUMBER};
    }

    private static String read() {
        try (InputStream in = Version.class.getResourceAsStream("version.txt")) {
            byte[] text = Objects.requireNonNull(in, "version.txt").readAllBytes();
            return new String(text, StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
