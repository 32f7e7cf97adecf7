package io.timecoin.node.rules;

import java.time.Duration;
import java.time.Instant;

/**
 * How patient a masternode is. Masternodes may differ in all of it: that costs a round, never a fork.
 *
 * @param agreeAfter it agrees to the rules of its release when it has run so long; until then its owner can go back
 * @param awayAfter new rules do not wait for a masternode that has signed nothing for so long
 * @param absentAfter a masternode leaves the set when the blocks of so much time lack its signature
 * @param waitsUntil from then on new rules wait for nobody
 */
public record RuleSettings(
        Duration agreeAfter, Duration awayAfter, Duration absentAfter, Instant waitsUntil) {
    /** Longer than an upgrade or a reboot takes. */
    private static final Duration AWAY_AFTER = Duration.ofHours(1);

    /** Long enough for an owner to notice and to replace a host. */
    private static final Duration ABSENT_AFTER = Duration.ofDays(7);

    /** An owner who never upgrades must not hold a network back for ever. */
    private static final Instant WAITS_UNTIL = Instant.parse("2028-01-01T00:00:00Z");

    /** Those of this release. */
    public static RuleSettings agreeingAfter(Duration time) {
        return new RuleSettings(time, AWAY_AFTER, ABSENT_AFTER, WAITS_UNTIL);
    }
}
