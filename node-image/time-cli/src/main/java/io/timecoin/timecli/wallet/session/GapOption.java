package io.timecoin.timecli.wallet.session;

import io.timecoin.cli.CommandException;
import io.timecoin.wallet.AddressScan;
import picocli.CommandLine.Option;

/** Defines the option for the gap limit of an address scan. */
public final class GapOption {
    @Option(
            names = "--gap",
            paramLabel = "NUMBER",
            description = "Unused addresses in a row after which the scan ends. Default: ${DEFAULT-VALUE}.")
    private int gap = AddressScan.GAP;

    /** Returns the gap limit. */
    public int addresses() {
        if (gap < 1) {
            throw CommandException.badInput("--gap must be 1 or more");
        }
        return gap;
    }
}
