package io.timecoin.timenet.bench;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.machine.Machine;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how a network moves coins. */
@Command(
        name = "money",
        description =
                "Puts the default network of this machine under load: a steady one, one as high as"
                        + " it goes, and a burst; then gives it many coins. Prints medians. About"
                        + " four minutes a round.")
final class BenchMoney implements Callable<Integer> {
    private static final String IMAGE = "time-node:1.0.0";

    private final Machine machine;

    @Option(
            names = "--rounds",
            description =
                    "How many loads of each kind; 0 leaves them out. Default: ${DEFAULT-VALUE}.")
    private int rounds = 5;

    @Option(
            names = "--coins",
            description =
                    "Coins that the network has when its memory is measured, once for each round; 0 leaves that"
                            + " out. Default: ${DEFAULT-VALUE}.")
    private int coins = 1_000_000;

    @Option(
            names = "--beside",
            paramLabel = "PROGRAM",
            description =
                    "Run this program after each round, which measures another network on this"
                            + " machine, and print ratios. Its last line is JSON with"
                            + " committedPerSecond and latencyMillis.median.")
    private Optional<Path> beside = Optional.empty();

    @Option(
            names = {"-o", "--output"},
            description = "text or json.")
    private Format format = Format.TEXT;

    BenchMoney(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() throws Exception {
        if (rounds < 0 || coins < 0 || rounds + coins == 0) {
            throw CommandException.badInput(
                    "--rounds and --coins must be 0 or more, and one of them more than 0");
        }
        if (beside.isPresent() && rounds == 0) {
            throw CommandException.badInput("--beside needs rounds: --rounds must be 1 or more");
        }
        Samples samples = new Samples();
        Optional<PeerRound> peer = beside.map(program -> new PeerRound(program, samples));
        try (SeparateMachine apart = SeparateMachine.of(machine)) {
            apart.buildImages(List.of(IMAGE));
            for (int i = 1; i <= rounds; i++) {
                machine.terminal().say("round " + i + " of " + rounds);
                new MoneyRound(apart, samples).run();
                if (peer.isPresent()) {
                    peer.get().run();
                }
            }
            for (int i = 0; coins > 0 && i < Math.max(1, rounds); i++) {
                machine.terminal().say("making " + coins + " coins");
                new ManyCoins(apart, IMAGE, samples).run(coins);
            }
            samples.print(format, machine.terminal());
        }
        return ExitCode.OK.number();
    }
}
