package io.timecoin.tools.simulation;

import io.timecoin.node.rules.RuleSettings;
import java.time.Duration;

/**
 * The block interval of a scenario, and how long its hour and week are.
 *
 * @param hour after which a silent voter is unseated
 * @param week after which an absent standby is deregistered
 */
record Timescale(Duration interval, Duration hour, Duration week) {
    private static final RuleSettings DEFAULTS = RuleSettings.agreeingAfter(Duration.ZERO);

    /** Two-second blocks and the default timeouts, which a scenario does not reach. */
    static final Timescale USUAL =
            new Timescale(
                    VirtualNetwork.BLOCK_INTERVAL, DEFAULTS.awayAfter(), DEFAULTS.absentAfter());

    /** These times, unless the system property simulation.realTime asks for those of the main network. A real week takes minutes. */
    static Timescale shortened(Duration interval, Duration hour, Duration week) {
        return Boolean.getBoolean("simulation.realTime")
                ? new Timescale(Duration.ofMinutes(10), USUAL.hour, USUAL.week)
                : new Timescale(interval, hour, week);
    }

    /** These timeouts, and agreement to the newest rule set from the start. */
    RuleSettings settings() {
        return new RuleSettings(Duration.ZERO, hour, week, DEFAULTS.waitsUntil());
    }
}
