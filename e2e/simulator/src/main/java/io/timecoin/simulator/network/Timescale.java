package io.timecoin.simulator.network;

import io.timecoin.node.rules.RuleSettings;
import java.time.Duration;

/**
 * Defines a scenario's block interval and the length of its hour and week.
 *
 * @param hour the time after which a silent voter is unseated
 * @param week the time after which an absent standby is deregistered
 */
public record Timescale(Duration interval, Duration hour, Duration week) {
    private static final RuleSettings DEFAULTS = RuleSettings.agreeingAfter(Duration.ZERO);

    /** Two-second blocks and the default timeouts, which a scenario does not reach. */
    public static final Timescale DEFAULT =
            new Timescale(VirtualNetwork.BLOCK_INTERVAL, DEFAULTS.awayAfter(), DEFAULTS.absentAfter());

    /** Uses these times, unless the property simulation.realTime selects mainnet's, whose week takes minutes. */
    public static Timescale shortened(Duration interval, Duration hour, Duration week) {
        return Boolean.getBoolean("simulation.realTime")
                ? new Timescale(Duration.ofMinutes(10), DEFAULT.hour, DEFAULT.week)
                : new Timescale(interval, hour, week);
    }

    /** Returns settings with these timeouts that agree to the newest rule set from the start. */
    public RuleSettings settings() {
        return new RuleSettings(Duration.ZERO, hour, week, DEFAULTS.waitsUntil());
    }
}
