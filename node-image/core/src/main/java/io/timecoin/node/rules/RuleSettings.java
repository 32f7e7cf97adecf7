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
    /** Those of this release. */
    public static RuleSettings agreeingAfter(Duration time) {
        return new RuleSettings(
                time,
                Duration.ofHours(1),
                Duration.ofDays(7),
                Instant.parse("2028-01-01T00:00:00Z"));
    }
}
