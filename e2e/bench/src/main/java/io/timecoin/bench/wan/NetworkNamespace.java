package io.timecoin.bench.wan;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.timecoin.cli.CommandException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A new Linux network namespace. It has its own loopback interface and no route to this machine or beyond. Methods
 * throw {@link CommandException} with the output of a program that fails.
 */
public final class NetworkNamespace implements AutoCloseable {
    /** Unique, so that several tests and benchmarks can share a machine. */
    private final String name = "time-%.8s".formatted(UUID.randomUUID());

    public NetworkNamespace() {
        run(List.of("ip", "netns", "add", name));
        ip("link set lo up");
    }

    /** The name that {@code ip netns} lists. */
    public String name() {
        return name;
    }

    /** The file by which a process enters the namespace. */
    public Path file() {
        return Path.of("/run/netns", name);
    }

    /** Returns a command that runs the given one in the namespace. */
    public List<String> inside(List<String> command) {
        return Stream.concat(Stream.of("nsenter", "--net=" + file()), command.stream()).toList();
    }

    /** Runs {@code ip} in the namespace, with arguments that are separated by spaces. */
    public void ip(String arguments) {
        run(List.of(("ip -netns " + name + " " + arguments).split(" ", -1)));
    }

    /**
     * Changes an IPv4 setting of the namespace.
     *
     * @param files a shell pattern for files in {@code /proc/sys/net/ipv4}
     */
    public void setIpv4(String files, int value) {
        String script = "for file in /proc/sys/net/ipv4/%s; do echo %d >$file; done".formatted(files, value);
        run(inside(List.of("sh", "-ec", script)));
    }

    /** The processes that run in the namespace now. */
    public List<ProcessHandle> processes() {
        return run(List.of("ip", "netns", "pids", name))
                .lines()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                .toList();
    }

    private static String run(List<String> command) {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
            if (process.onExit().join().exitValue() != 0) {
                throw CommandException.failed(String.join(" ", command) + " failed: " + output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes the name. The kernel removes the namespace when its last process has ended. */
    @Override
    public void close() {
        run(List.of("ip", "netns", "delete", name));
    }
}
