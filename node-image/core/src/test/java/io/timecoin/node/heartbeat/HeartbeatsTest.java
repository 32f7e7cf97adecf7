package io.timecoin.node.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.Vectors;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.Attestation;
import io.timecoin.node.masternode.Heartbeat;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.simulated.StubSignatures;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class HeartbeatsTest {
    private static final StubSignatures KEYS = new StubSignatures();
    private static final Duration BLOCKS = Duration.ofSeconds(2);
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private Instant now = Instant.ofEpochSecond(1_764_547_200);

    private static Signer signer(int masternode) {
        return KEYS.signer("masternode " + masternode);
    }

    private static Member member(int masternode) {
        return new Member(signer(masternode).publicKey(), MasternodeTier.GOLD, "", "gold-" + masternode);
    }

    private static MemberSet members(int size) {
        return new MemberSet(IntStream.range(0, size).mapToObj(HeartbeatsTest::member).toList());
    }

    private static Heartbeats of(int masternode, int size) {
        return new Heartbeats(signer(masternode), KEYS, BLOCKS, members(size));
    }

    private static Heartbeat.Signed signed(Heartbeat heartbeat, Signer signer) {
        return new Heartbeat.Signed(heartbeat, signer.sign(heartbeat.signedBytes()));
    }

    private static Attestation.Signed seenBy(int witness, Heartbeat.Signed message, Instant at) {
        Attestation attestation =
                new Attestation(
                        message.heartbeat().hash(),
                        "gold-" + witness,
                        at.getEpochSecond(),
                        signer(witness).publicKey());
        return new Attestation.Signed(attestation, signer(witness).sign(attestation.signedBytes()));
    }

    private static HeartbeatView view(Heartbeats of, int masternode) {
        return of.view().stream().filter(view -> view.member().equals(member(masternode))).findFirst().orElseThrow();
    }

    private static PublicKey key(int masternode) {
        return signer(masternode).publicKey();
    }

    /** The heartbeat of the first of five masternodes reaches the last, which attests it. */
    private Heartbeat.Signed heartbeat(Heartbeats author) {
        return author.tick(now).orElseThrow();
    }

    @Test
    void aHeartbeatCountsOnceWhenEnoughWitnessesHaveSeenIt() {
        Heartbeats author = of(0, 5);
        Heartbeat.Signed heartbeat = heartbeat(author);

        for (JsonNode vector : byWitnesses().toList()) {
            int witnesses = vector.required("distinct_witnesses").intValue();
            if (witnesses > 0) {
                author.received(key(witnesses), seenBy(witnesses, heartbeat, now), now);
            }
            assertThat(view(author, 0).witnesses()).isEqualTo(witnesses);
            // The reference counts a fourth witness as a second heartbeat (protocol.md,
            // Heartbeats).
            assertThat(view(author, 0).verified()).isEqualTo(witnesses >= 3 ? 1 : 0);
            assertThat(view(author, 0).sequence().isPresent())
                    .isEqualTo(!vector.required("latest_verified_sequence").isNull());
        }
    }

    private static Stream<JsonNode> byWitnesses() {
        return Vectors.file("heartbeats.json")
                .required("verification_rules_of_the_attestation_module")
                .required("by_witnesses")
                .valueStream();
    }

    @ParameterizedTest
    @MethodSource("ages")
    void aHeartbeatIsAttestedOnlyWhileItIsTimely(JsonNode vector) {
        Heartbeat heartbeat =
                new Heartbeat(
                        "gold-0", 7, now.getEpochSecond() + vector.required("offset_seconds").longValue(), key(0));

        assertThat(of(1, 5).received(key(0), signed(heartbeat, signer(0)), now).isPresent())
                .isEqualTo(vector.required("accepted").booleanValue());
    }

    @ParameterizedTest
    @MethodSource("extremeTimes")
    void aHeartbeatWithAnExtremeTimeIsIgnored(long time) {
        Heartbeat.Signed extreme = signed(new Heartbeat("gold-0", 7, time, key(0)), signer(0));

        assertThat(of(1, 5).received(key(0), extreme, now)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("extremeTimes")
    void anAttestationWithAnExtremeTimeIsIgnored(long time) {
        Heartbeat.Signed heartbeat = heartbeat(of(0, 5));
        Heartbeats witness = of(1, 5);
        witness.received(key(0), heartbeat, now);
        Attestation extreme = new Attestation(heartbeat.heartbeat().hash(), "gold-2", time, key(2));

        witness.received(key(2), new Attestation.Signed(extreme, signer(2).sign(extreme.signedBytes())), now);

        assertThat(witness.isRecorded(extreme)).isFalse();
    }

    private static LongStream extremeTimes() {
        long first = Instant.MIN.getEpochSecond();
        long last = Instant.MAX.getEpochSecond();
        return LongStream.of(Long.MIN_VALUE, first - 1, first, last, last + 1, Long.MAX_VALUE);
    }

    private static Stream<JsonNode> ages() {
        return Vectors.file("heartbeats.json")
                .required("verification_rules_of_the_attestation_module")
                .required("by_age")
                .valueStream();
    }

    @Test
    void threeConnectedWitnessesSendFirstAndTwoAreSpareWhoeverIsDown() {
        int size = 16;
        Heartbeat heartbeat = heartbeat(of(0, size)).heartbeat();

        for (int up : List.of(size, 8)) {
            List<PublicKey> connected = IntStream.range(1, up).mapToObj(i -> key(i)).toList();
            List<Heartbeats.Turn> turns =
                    IntStream.range(1, up)
                            .mapToObj(i -> of(i, size))
                            .map(witness -> witness.turn(heartbeat, member -> connected.contains(member.publicKey())))
                            .toList();

            assertThat(turns).filteredOn(Heartbeats.Turn.FIRST::equals).hasSize(3);
            assertThat(turns).filteredOn(Heartbeats.Turn.SPARE::equals).hasSize(2);
        }
    }

    @Test
    void aSpareWitnessIsNeededUntilThreeOthersHaveAttested() {
        Heartbeat.Signed heartbeat = heartbeat(of(0, 7));
        Heartbeats spare = of(6, 7);
        assertThat(spare.received(key(0), heartbeat, now)).isPresent();

        for (int witness = 1; witness <= 3; witness++) {
            assertThat(spare.lacksWitnesses(heartbeat.heartbeat().hash())).isTrue();
            spare.received(key(witness), seenBy(witness, heartbeat, now), now);
        }

        assertThat(spare.lacksWitnesses(heartbeat.heartbeat().hash())).isFalse();
    }

    @Test
    void theSameWitnessCountsOnceAndTheAuthorNever() {
        Heartbeats author = of(0, 5);
        Heartbeat.Signed heartbeat = heartbeat(author);

        author.received(key(1), seenBy(1, heartbeat, now), now);
        author.received(key(1), seenBy(1, heartbeat, now.plusSeconds(1)), now);
        author.received(key(0), seenBy(0, heartbeat, now), now);

        assertThat(view(author, 0).witnesses()).isEqualTo(1);
    }

    @Test
    void sequencesGrowThroughARestartAndAnOldOneIsNoHeartbeat() {
        Heartbeats witness = of(1, 5);
        Heartbeat.Signed before = heartbeat(of(0, 5));
        now = now.plus(INTERVAL);
        Heartbeat.Signed after = heartbeat(of(0, 5));

        assertThat(witness.received(key(0), after, now)).isPresent();
        assertThat(witness.received(key(0), after, now)).isEmpty();
        assertThat(witness.received(key(0), before, now)).isEmpty();
    }

    @Test
    void onlyItsAuthorBringsAMessage() {
        Heartbeat.Signed heartbeat = heartbeat(of(0, 5));
        Heartbeats witness = of(1, 5);

        assertThat(witness.received(key(2), heartbeat, now)).isEmpty();
        assertThat(witness.received(key(0), heartbeat, now)).isPresent();
        witness.received(key(3), seenBy(2, heartbeat, now), now);
        assertThat(view(witness, 0).witnesses()).isEqualTo(1);
    }

    @Test
    void aWrongSignatureNameOrKeyIsNoHeartbeat() {
        Heartbeats witness = of(1, 5);
        Heartbeat heartbeat = new Heartbeat("gold-0", 7, now.getEpochSecond(), key(0));
        Heartbeat otherName = new Heartbeat("gold-2", 7, now.getEpochSecond(), key(0));
        Heartbeat unregistered = new Heartbeat("gold-9", 7, now.getEpochSecond(), key(9));

        assertThat(witness.received(key(0), signed(heartbeat, signer(2)), now)).isEmpty();
        assertThat(witness.received(key(0), signed(otherName, signer(0)), now)).isEmpty();
        assertThat(witness.received(key(9), signed(unregistered, signer(9)), now)).isEmpty();
        assertThat(witness.received(key(0), signed(heartbeat, signer(0)), now)).isPresent();
    }

    @Test
    void anAttestationThatOvertakesItsHeartbeatCounts() {
        Heartbeat.Signed heartbeat = heartbeat(of(0, 5));
        Heartbeats third = of(1, 5);

        third.received(key(2), seenBy(2, heartbeat, now), now);
        third.received(key(3), seenBy(3, heartbeat, now), now);
        assertThat(view(third, 0).witnesses()).isZero();
        assertThat(third.received(key(0), heartbeat, now)).isPresent();

        assertThat(view(third, 0).verified()).isEqualTo(1);
    }

    @Test
    void aNodeThatIsNoMasternodeOnlyWatches() {
        Heartbeats observer = of(9, 5);

        assertThat(observer.tick(now)).isEmpty();
        assertThat(observer.received(key(0), heartbeat(of(0, 5)), now)).isEmpty();
    }

    @Test
    void whoLeavesIsForgotten() {
        Heartbeats observer = of(9, 5);
        observer.received(key(4), heartbeat(of(4, 5)), now);

        observer.membersChanged(members(4));

        assertThat(observer.view()).hasSize(4);
        assertThat(observer.received(key(4), heartbeat(of(4, 5)), now)).isEmpty();
    }

    /** Runs all masternodes on links that lose and reorder messages, each silent for the given time. */
    private List<Heartbeats> run(int size, int intervals, int silent, int silentFrom, long seed) {
        Random random = new Random(seed);
        List<Heartbeats> nodes = IntStream.range(0, size).mapToObj(i -> of(i, size)).toList();
        for (int round = 0; round < intervals; round++) {
            now = now.plus(INTERVAL);
            List<Runnable> inFlight = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                PublicKey author = key(i);
                Optional<Heartbeat.Signed> heartbeat = nodes.get(i).tick(now);
                boolean mute = i == silent && round >= silentFrom;
                for (int to = 0; to < size && !mute; to++) {
                    int receiver = to;
                    if (to != i && random.nextInt(20) > 0) {
                        inFlight.add(() ->
                                nodes.get(receiver)
                                        .received(author, heartbeat.orElseThrow(), now)
                                        .ifPresent(attestation -> spread(nodes, receiver, attestation, inFlight)));
                    }
                }
            }
            while (!inFlight.isEmpty()) {
                inFlight.remove(random.nextInt(inFlight.size())).run();
            }
        }
        return nodes;
    }

    private void spread(List<Heartbeats> nodes, int from, Attestation.Signed attestation, List<Runnable> inFlight) {
        PublicKey sender = key(from);
        for (int to = 0; to < nodes.size(); to++) {
            int receiver = to;
            if (to != from) {
                inFlight.add(() -> nodes.get(receiver).received(sender, attestation, now));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 100", "4, 100", "7, 100"})
    void allAreActiveAndUpAsTheirTierAsks(int size, int intervals) {
        assertAllActiveAndUp(size, intervals);
    }

    @Test
    @Tag("slow")
    void allAreActiveAndUpAlsoIfOnlySomeAreWitnesses() {
        assertAllActiveAndUp(25, 20);
    }

    private void assertAllActiveAndUp(int size, int intervals) {
        List<Heartbeats> nodes = run(size, intervals, -1, 0, size);

        assertThat(nodes)
                .allSatisfy(node -> {
                    assertThat(active(node)).isEqualTo(size);
                    assertThat(node.view()).allMatch(HeartbeatView::meetsTier);
                });
    }

    @Test
    void whoFallsSilentIsNotActiveAfterThreeMinutesAndFallsBelowItsTier() {
        List<Heartbeats> nodes = run(4, 100, 2, 50, 7);

        assertThat(active(nodes.getFirst())).isEqualTo(3);
        assertThat(view(nodes.getFirst(), 2).meetsTier()).isFalse();
        assertThat(view(nodes.getFirst(), 2).aliveSince()).isEmpty();
        assertThat(view(nodes.getFirst(), 2).uptime()).isBetween(0.5, 0.8);
        assertThat(view(nodes.getFirst(), 1).totalUptime()).isPositive();
    }

    private long active(Heartbeats node) {
        return node.view().stream().filter(view -> view.isActive(now)).count();
    }
}
