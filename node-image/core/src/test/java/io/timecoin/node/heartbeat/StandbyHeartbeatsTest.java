package io.timecoin.node.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.Heartbeat;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.simulated.StubSignatures;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a voter tracks the heartbeats of one standby. */
class StandbyHeartbeatsTest {
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final long HEAD = 100;

    private final StubSignatures keys = new StubSignatures();
    private final Signer signer = keys.signer("standby");
    private final PublicKey key = signer.publicKey();
    private final Map<PublicKey, Member> registered =
            new TreeMap<>(Map.of(key, new Member(key, MasternodeTier.FREE, "", "standby")));
    private final StandbyHeartbeats standbys =
            new StandbyHeartbeats(keys, INTERVAL, found -> Optional.ofNullable(registered.get(found)));

    @Test
    void oneLostHeartbeatDoesNotBreakARunAndTwoDo() {
        hear(0, HEAD);
        hear(2, HEAD);
        assertThat(standbys.atHeadSince(key, minute(4))).contains(minute(0));
        assertThat(standbys.atHeadSince(key, minute(5))).isEmpty();

        hear(5, HEAD);

        assertThat(standbys.atHeadSince(key, minute(5))).contains(minute(5));
    }

    @ParameterizedTest
    @CsvSource({"2, true", "3, false"})
    void aStandbyThatLagsIsHeardButNotAtTheHead(int lag, boolean atHead) {
        hear(0, HEAD - lag);

        assertThat(standbys.lastHeard(key)).contains(minute(0));
        assertThat(standbys.atHeadSince(key, minute(0)).isPresent()).isEqualTo(atHead);
    }

    @Test
    void aRelayCanNeitherEndNorProlongARun() {
        hear(0, HEAD);
        standbys.heightReported(key, 0, HEAD);
        assertThat(standbys.atHeadSince(key, minute(1))).isPresent();

        standbys.received(heartbeat(0, signer), minute(2));
        standbys.heightReported(key, HEAD, HEAD);

        assertThat(standbys.atHeadSince(key, minute(3))).isEmpty();
        assertThat(standbys.lastHeard(key)).contains(minute(0));
    }

    @Test
    void forgedOutdatedAndUntimelyHeartbeatsAreRefused() {
        hear(1, HEAD);

        assertThat(standbys.received(heartbeat(2, keys.signer("another")), minute(2))).isFalse();
        assertThat(standbys.received(heartbeat(0, signer), minute(2))).isFalse();
        assertThat(standbys.received(heartbeat(9, signer), minute(2))).isFalse();
    }

    @Test
    void eachHeartbeatIsRelayedOnce() {
        hear(0, HEAD);
        assertThat(standbys.claimRelay(key)).isTrue();
        hear(0, HEAD);
        assertThat(standbys.claimRelay(key)).isFalse();
        hear(1, HEAD);
        assertThat(standbys.claimRelay(key)).isTrue();
    }

    @Test
    void aMasternodeThatIsNoStandbyIsForgotten() {
        hear(0, HEAD);
        registered.clear();
        standbys.membersChanged();

        assertThat(standbys.received(heartbeat(1, signer), minute(1))).isFalse();
        assertThat(standbys.lastHeard(key)).isEmpty();
        assertThat(standbys.atHeadSince(key, minute(1))).isEmpty();
    }

    private void hear(int minute, long height) {
        assertThat(standbys.received(heartbeat(minute, signer), minute(minute))).isTrue();
        standbys.heightReported(key, height, HEAD);
    }

    private Heartbeat.Signed heartbeat(int minute, Signer by) {
        long time = minute(minute).getEpochSecond();
        Heartbeat heartbeat = new Heartbeat("standby", time, time, key);
        return new Heartbeat.Signed(heartbeat, by.sign(heartbeat.signedBytes()));
    }

    private static Instant minute(int minute) {
        return START.plus(INTERVAL.multipliedBy(minute));
    }
}
