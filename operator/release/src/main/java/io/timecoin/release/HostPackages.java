package io.timecoin.release;

import io.timecoin.cli.Version;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.node.app.Main;
import io.timecoin.timecli.TimeCliCommand;
import io.timecoin.timenet.command.TimenetCommand;
import io.timecoin.timenet.image.Architecture;
import io.timecoin.timenet.image.Distribution;
import io.timecoin.timenet.image.NativeCode;
import io.timecoin.timenet.image.StartupCache;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
record HostPackages(CliContext context, String version, Instant time, Path work, SortedMap<String, PackageEntry> help) {
    private static final List<String> PROGRAMS = List.of("timenet", "time-cli", "time-node");

    /** The installation directory. It has the checkout's layout, so that one launcher and code path serve both. */
    private static final String HOME = "lib/time-coin/";

    /** Writes the packages for each architecture, with its Java runtime. */
    static void writeAll(CliContext context, Path folder, Map<Architecture, Path> runtimes, Instant time)
            throws IOException {
        Path work = folder.resolve("work");
        HostPackages packages = of(context, Version.NUMBER, time, work);
        for (Map.Entry<Architecture, Path> runtime : runtimes.entrySet()) {
            context.terminal().printErr("packing for linux/" + runtime.getKey().label());
            packages.write(folder, runtime.getKey(), runtime.getValue());
        }
        StateFiles.deleteTree(work);
    }

    /** Generates the help files in {@code work}, which must remain until all packages are written. */
    static HostPackages of(CliContext context, String version, Instant time, Path work) throws IOException {
        List<CommandLine> programs =
                List.of(
                        TimenetCommand.commandLine(context),
                        TimeCliCommand.commandLine(context),
                        new CommandLine(Main.class));
        SortedMap<String, PackageEntry> help = new TreeMap<>();
        PackageEntry.add(
                help,
                "share/man/man1",
                ManPages.write(programs, work, version, LocalDate.ofInstant(time, ZoneOffset.UTC)));
        programs.forEach(program -> addCompletions(help, program));
        return new HostPackages(context, version, time, work, help);
    }

    /**
     * Writes the {@code .tar.gz}, its SBOM and the {@code .deb}.
     *
     * @param java the Java runtime for the architecture
     */
    void write(Path folder, Architecture architecture, Path java) throws IOException {
        SortedMap<String, PackageEntry> files = files(architecture, java);
        Path archive = folder.resolve("time_%s_linux-%s.tar.gz".formatted(version, architecture.label()));
        try (OutputStream out = Files.newOutputStream(archive)) {
            new TarGz(time).write(out, "time-" + version + "/", files);
        }
        PackageSbom.write(archive, version, java);
        String deb = "time-node_%s_%s.deb".formatted(version, architecture.label());
        new DebianPackage(
                        context.requireCheckout().resolve("manifests/host"),
                        version,
                        time,
                        context.terminal()::printErr)
                .write(archive, architecture, folder.resolve(deb));
    }

    private SortedMap<String, PackageEntry> files(Architecture architecture, Path java) throws IOException {
        Path root = context.requireCheckout();
        SortedMap<String, PackageEntry> files = new TreeMap<>(help);
        for (String part : Distribution.PRODUCT) {
            PackageEntry.add(files, HOME + part, root.resolve(part));
        }
        for (String part : Distribution.OPERATOR) {
            PackageEntry.add(files, HOME + part, root.resolve(part));
        }
        PackageEntry.add(files, HOME + Distribution.NATIVES, architecture.natives(root));
        PackageEntry.add(files, HOME + "java", java);
        files.put(HOME + ".timenet/commit", new PackageEntry.Text(Distribution.commit(root) + "\n"));
        files.put(HOME + ".timenet/version", new PackageEntry.Text(version + "\n"));
        for (String program : PROGRAMS) {
            files.put("bin/" + program, new PackageEntry.Link("../" + HOME + program));
        }
        // The location that Debian expects.
        PackageEntry.add(files, "share/doc/time-node/copyright", root.resolve("LICENSE"));
        files.put("share/doc/time-node/examples", new PackageEntry.Link("../../../" + HOME + "manifests/networks"));
        NativeCode nativeCode = new NativeCode(architecture, work.resolve("jars"));
        for (Map.Entry<String, PackageEntry> file : files.entrySet()) {
            if (file.getValue() instanceof PackageEntry.Copy(Path source)) {
                file.setValue(new PackageEntry.Copy(nativeCode.shippable(source)));
            }
        }
        if (architecture.isThisMachine()) {
            addStartupCache(files, java, nativeCode);
        }
        return files;
    }

    /** The cache is for the class path of the launcher, and for jars with the time that they have in the package. */
    private void addStartupCache(SortedMap<String, PackageEntry> files, Path java, NativeCode nativeCode)
            throws IOException {
        Path folder = work.resolve("node");
        Distribution node =
                Distribution.ofCheckout(context.requireCheckout()).shipped(nativeCode, folder, Optional.of(time));
        Path cache = folder.resolve("cache");
        if (new StartupCache(java.toAbsolutePath().resolve("bin/java"), context.terminal()::printErr)
                .write(folder, node.jars(), node.jvmFlags(), cache)) {
            files.put(HOME + "java/" + StartupCache.IN_JAVA_HOME, new PackageEntry.Copy(cache));
        }
    }

    private static void addCompletions(SortedMap<String, PackageEntry> files, CommandLine program) {
        String name = program.getCommandName();
        ShellCompletion completion = ShellCompletion.of(program);

        files.put("share/bash-completion/completions/" + name, new PackageEntry.Text(ShellCompletion.bash(program)));
        files.put("share/zsh/site-functions/_" + name, new PackageEntry.Text(completion.zsh()));
        files.put("share/fish/vendor_completions.d/" + name + ".fish", new PackageEntry.Text(completion.fish()));
    }
}
