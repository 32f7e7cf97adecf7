package io.timecoin.tools.release;

import io.timecoin.cli.Version;
import io.timecoin.cli.machine.Machine;
import io.timecoin.cli.machine.StateFiles;
import io.timecoin.node.app.Main;
import io.timecoin.timecli.TimeCliCommand;
import io.timecoin.timenet.image.Distribution;
import io.timecoin.timenet.image.NativeCode;
import io.timecoin.timenet.image.Processor;
import io.timecoin.tools.bench.BenchCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine;

/**
 * Builds the packages of a checkout for hosts without a JDK. Their contents are relocatable: they work in an unpacked
 * archive or under {@code /usr}.
 *
 * @param time the timestamp of all files
 * @param work a scratch directory
 * @param help man pages and completions, which are the same for every architecture
 */
record Packages(
        Machine machine, String version, Instant time, Path work, SortedMap<String, Packed> help) {
    private static final List<String> PROGRAMS = List.of("timenet", "time-cli", "time-node");

    /** The installation directory. It has the checkout's layout, so that one launcher and code path serve both. */
    private static final String HOME = "lib/time-coin/";

    /** Writes the packages for each architecture, with its Java runtime. */
    static void writeAll(Machine machine, Path folder, Map<Processor, Path> runtimes, Instant time)
            throws IOException {
        Path work = folder.resolve("work");
        Packages packages = of(machine, Version.NUMBER, time, work);
        for (Map.Entry<Processor, Path> runtime : runtimes.entrySet()) {
            machine.terminal().say("packing for linux/" + runtime.getKey().label());
            packages.write(folder, runtime.getKey(), runtime.getValue());
        }
        StateFiles.deleteTree(work);
    }

    /** Generates the help files in {@code work}, which must remain until all packages are written. */
    static Packages of(Machine machine, String version, Instant time, Path work)
            throws IOException {
        List<CommandLine> programs =
                List.of(
                        BenchCommand.timenetWithBenchmarks(machine),
                        TimeCliCommand.commandLine(machine),
                        new CommandLine(Main.class));
        SortedMap<String, Packed> help = new TreeMap<>();
        Packed.add(
                help,
                "share/man/man1",
                ManPages.write(programs, work, version, LocalDate.ofInstant(time, ZoneOffset.UTC)));
        programs.forEach(program -> addCompletions(help, program));
        return new Packages(machine, version, time, work, help);
    }

    /**
     * Writes the {@code .tar.gz} and the {@code .deb}.
     *
     * @param java the Java runtime for the architecture
     */
    void write(Path folder, Processor processor, Path java) throws IOException {
        SortedMap<String, Packed> files = files(processor, java);
        Path archive =
                folder.resolve("time_%s_linux-%s.tar.gz".formatted(version, processor.label()));
        try (OutputStream out = Files.newOutputStream(archive)) {
            new TarGz(time).write(out, "time-" + version + "/", files);
        }
        String deb = "time-node_%s_%s.deb".formatted(version, processor.label());
        new DebianPackage(
                        machine.requireCheckout().resolve("manifests/host"),
                        version,
                        time,
                        machine.terminal()::say)
                .write(archive, processor, folder.resolve(deb));
    }

    private SortedMap<String, Packed> files(Processor processor, Path java) throws IOException {
        Path root = machine.requireCheckout();
        SortedMap<String, Packed> files = new TreeMap<>(help);
        for (String part : Distribution.PRODUCT) {
            Packed.add(files, HOME + part, root.resolve(part));
        }
        for (String part : Distribution.OPERATOR) {
            Packed.add(files, HOME + part, root.resolve(part));
        }
        Packed.add(files, HOME + Distribution.NATIVES, processor.natives(root));
        Packed.add(files, HOME + "java", java);
        files.put(HOME + ".timenet/commit", new Packed.Text(Distribution.commit(root) + "\n"));
        files.put(HOME + ".timenet/version", new Packed.Text(version + "\n"));
        for (String program : PROGRAMS) {
            files.put("bin/" + program, new Packed.Link("../" + HOME + program));
        }
        // The location that Debian expects.
        Packed.add(files, "share/doc/time-node/copyright", root.resolve("LICENSE"));
        files.put(
                "share/doc/time-node/examples",
                new Packed.Link("../../../" + HOME + "manifests/networks"));
        NativeCode nativeCode = new NativeCode(processor, work.resolve("jars"));
        for (Map.Entry<String, Packed> file : files.entrySet()) {
            if (file.getValue() instanceof Packed.Copy(Path source)) {
                file.setValue(new Packed.Copy(nativeCode.shippable(source)));
            }
        }
        return files;
    }

    private static void addCompletions(SortedMap<String, Packed> files, CommandLine program) {
        String name = program.getCommandName();
        Completion completion = Completion.of(program);

        files.put(
                "share/bash-completion/completions/" + name,
                new Packed.Text(Completion.bash(program)));
        files.put("share/zsh/site-functions/_" + name, new Packed.Text(completion.zsh()));
        files.put(
                "share/fish/vendor_completions.d/" + name + ".fish",
                new Packed.Text(completion.fish()));
    }
}
