package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.Interrupts;
import io.timecoin.timenet.command.option.ManifestArgument;
import io.timecoin.timenet.command.option.NetworkOption;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.command.option.TimeoutOption;
import io.timecoin.timenet.command.watch.WaitLimit;
import io.timecoin.timenet.kubernetes.KubernetesPlatform;
import io.timecoin.timenet.kubernetes.restore.ClusterRestore;
import io.timecoin.timenet.kubernetes.restore.RestoreOptions;
import io.timecoin.timenet.platform.NetworkManifest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code timenet restore}, which recreates a lost network on a cluster from its backup. */
@Command(
        name = "restore",
        description =
                "Recreates a lost network on a cluster from the backup that its manifest names. Repeat the command to resume it. See docs/disaster-recovery.md.")
final class RestoreNetwork implements Callable<Integer> {
    private final CliContext context;

    @Mixin private final PlatformOption on = new PlatformOption();

    @Mixin private final NetworkOption network = new NetworkOption();

    @Mixin private final TimeoutOption timeout = new TimeoutOption();

    @Mixin private final ManifestArgument file = new ManifestArgument();

    @Option(
            names = {"-i", "--identity"},
            paramLabel = "FILE",
            description = "The private key from age-keygen that opens the backup's keys. It stays on this machine.")
    private Optional<Path> identity = Optional.empty();

    @Option(
            names = "--rewind",
            description =
                    "Continue the chain from the backup, and give up what came after it. Only if no masternode has the chain any more.")
    private boolean rewind;

    @Option(
            names = "--rehearse",
            description =
                    "Only prove that the backup and its keys are enough. Starts no voter, and writes nothing to the store.")
    private boolean rehearse;

    @Option(
            names = "--from",
            paramLabel = "FIELD",
            description = "backup or restore: the field of the spec that names the backup, if the two differ.")
    private Optional<RestoreOptions.Section> from = Optional.empty();

    @Option(
            names = "--folder",
            paramLabel = "NAME",
            description = "The full copy to start from, in place of the newest.")
    private Optional<String> folder = Optional.empty();

    @Option(
            names = "--last-entry",
            paramLabel = "ENTRY",
            description =
                    "End the continuous backup at this BRANCH/ENTRY.log, or ignore it with none. All that follows is lost.")
    private Optional<String> lastEntry = Optional.empty();

    @Option(names = "--genesis-hash", paramLabel = "HASH", description = "Restore only this chain.")
    private Optional<String> genesisHash = Optional.empty();

    @Option(names = "--keep-tokens", description = "Restore the old RPC tokens, in place of new ones.")
    private boolean keepTokens;

    @Option(
            names = {"-y", "--yes"},
            description = "Confirm that the old masternodes are gone, in place of the prompt.")
    private boolean confirmed;

    RestoreNetwork(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        context.terminal().onInterrupt(Interrupts.UNCHANGED);
        CommandException.require(
                !(rehearse && (rewind || keepTokens || confirmed)),
                "--rehearse creates no network, so it takes neither --rewind, --keep-tokens nor --yes");
        CommandException.require(file.isGiven(), "name the network's manifest: timenet restore FILE");
        CommandException.require(
                genesisHash.filter(hash -> !hash.matches("[0-9a-f]{64}")).isEmpty(),
                "--genesis-hash takes 64 hexadecimal digits in lower case");
        RestoreOptions options =
                new RestoreOptions(
                        identity,
                        rewind,
                        rehearse,
                        from,
                        folder,
                        lastEntry,
                        genesisHash,
                        keepTokens,
                        confirmed,
                        Optional.of(timeout.limit()).filter(WaitLimit::isFixed).map(WaitLimit::time),
                        timeout.limit().time());
        try (Target target = Target.of(context, on, network.name())) {
            NetworkManifest manifest = target.takeManifest(file);
            target.announce(manifest.name());
            if (!(target.platform() instanceof KubernetesPlatform cluster)) {
                throw CommandException.badInput(
                        "name the cluster, as with --on current. A local network is restored with timenet node NODE restore: see docs/backups.md");
            }
            new ClusterRestore(context, cluster, manifest, options).run();
        }
        return ExitCode.OK.number();
    }
}
