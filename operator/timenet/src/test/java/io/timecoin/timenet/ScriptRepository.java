package io.timecoin.timenet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/** A minimal Git repository for the scripts of {@code .ci}, with stubs for the programs that they call. */
final class ScriptRepository {
    record Result(int code, String output) {}

    private final Path checkout;
    private final Path tools;

    /**
     * @param files those of this project to copy
     */
    ScriptRepository(Path folder, String... files) throws IOException, InterruptedException {
        checkout = folder.resolve("a check out");
        tools = Files.createDirectories(folder.resolve("tools"));
        Files.createDirectories(checkout.resolve(".ci"));
        for (String name : files) {
            Files.copy(Path.of("../..", name), checkout.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        }
        write(".gitignore", ".timenet/\ntarget/\n");
        git("init --initial-branch=main");
    }

    Path write(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Writes a shell script into the repository. */
    void script(String name, String commands) throws IOException {
        executable(checkout.resolve(name), commands);
    }

    /** Puts a shell script first in {@code PATH}. */
    void tool(String name, String commands) throws IOException {
        executable(tools.resolve(name), commands);
    }

    private static void executable(Path file, String commands) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + commands + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    void commit() throws IOException, InterruptedException {
        git("add --all");
        git("-c user.name=test -c user.email=test@example.com commit --message=change");
    }

    void git(String arguments) throws IOException, InterruptedException {
        Result result = run(new ProcessBuilder("sh", "-c", "git " + arguments), Map.of());
        assertThat(result.code()).as(result.output()).isZero();
    }

    /** Runs a script of the repository with only these variables and {@code PATH}. */
    Result run(String script, Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(checkout.resolve(script).toString());
        builder.command().addAll(List.of(arguments));
        return run(builder, environment);
    }

    private Result run(ProcessBuilder builder, Map<String, String> environment)
            throws IOException, InterruptedException {
        builder.environment().clear();
        builder.environment().put("PATH", tools + ":" + System.getenv("PATH"));
        builder.environment().putAll(environment);
        Process process = builder.directory(checkout.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }
}
