package io.timecoin.node.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.simulated.StubSignatures;
import io.timecoin.node.wire.StopMessage;
import io.timecoin.node.wire.StopMessage.AskToStop;
import io.timecoin.node.wire.StopMessage.Goodbye;
import io.timecoin.node.wire.StopMessage.StopAnswer;
import io.timecoin.node.wire.StopMessage.StopWithdrawn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests one masternode that requests a shutdown or answers such requests (consensus.md, Stopping). */
class ShutdownCoordinatorTest {
    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");
    private static final Duration GRACE = Duration.ofMinutes(10);
    private static final Duration SOON = Duration.ofSeconds(8);

    private final StubSignatures keys = new StubSignatures();
    private final PublicKey own = key(0);
    private final ShutdownCoordinator coordinator = new ShutdownCoordinator(own);

    @Test
    void itStopsOnceAQuorumStaysAndMoreThanHalfAgree() {
        settle(4);

        assertThat(sentOnStopRequest(4)).containsExactly(new AskToStop(1, 3, 0));
        assertThat(answers(4, yes(1), yes(2))).isEmpty();
        assertThat(step(received(3, yes()), around(4)))
                .containsExactly(
                        new ShutdownEffect.Send(others(4), new Goodbye()),
                        new ShutdownEffect.Stop(ShutdownReason.SPARED));
    }

    @Test
    void answersDoNotCountOnceTheVoterSetHasChanged() {
        settle(4);
        sentOnStopRequest(4);
        answers(4, yes(1), yes(2));

        assertThat(sent(step(received(3, yes()), around(5)))).containsExactly(new StopWithdrawn(1));
    }

    @Test
    void withOneTooFewItGivesTheAnswersBackAndSaysWhatIsLacking() {
        settle(4);
        sentOnStopRequest(4);

        List<ShutdownEffect> effects = step(received(1, answer(true, false)), around(4));

        assertThat(sent(effects)).containsExactly(new StopWithdrawn(1));
        assertThat(effects).contains(new ShutdownEffect.Wait(1));
        assertThat(sent(fire(new ShutdownTimer.Retry(), around(4)))).containsExactly(new AskToStop(2, 3, 1));
    }

    @Test
    void whereOthersHaveTheYesItWaitsForItsTurn() {
        settle(4);
        sentOnStopRequest(4);

        List<ShutdownEffect> effects =
                Stream.of(1, 2)
                        .flatMap(member -> step(received(member, answer(false, true)), around(4)).stream())
                        .toList();

        assertThat(effects).contains(new ShutdownEffect.Wait(0));
    }

    @Test
    void aMasternodeFurtherBackInLineRetriesLaterUntilThoseAheadHaveGone() {
        settle(100);
        sentOnStopRequest(100);
        List<Integer> ahead = ahead(3);
        ahead.forEach(member -> asked(member, 100));

        assertThat(retryDelays(fire(new ShutdownTimer.RequestExpired(), around(100))))
                .singleElement(InstanceOfAssertFactories.DURATION)
                .isBetween(Duration.ofSeconds(45), Duration.ofSeconds(61));

        assertThat(ahead.stream().map(member -> retryDelays(step(received(member, new Goodbye()), around(100)))))
                .containsExactly(List.of(), List.of(), List.of(Duration.ofMillis(50)));
    }

    @Test
    void theFirstInLineRetriesSoonAfterACollisionAndBacksOffIfItKeepsColliding() {
        settle(100);
        sentOnStopRequest(100);
        PeerView view = around(100);

        List<Duration> delays = new ArrayList<>();
        for (int request = 1; request <= 40; request++) {
            StopAnswer taken = new StopAnswer(request, false, true, List.of());
            for (PublicKey voter : view.asked()) {
                delays.addAll(retryDelays(step(new ShutdownEvent.Received(voter, taken), view)));
            }
            fire(new ShutdownTimer.Retry(), view);
        }

        assertThat(delays.getFirst()).isBetween(Duration.ofMillis(500), Duration.ofMillis(1_100));
        assertThat(Collections.max(delays)).isBetween(Duration.ofSeconds(5), Duration.ofSeconds(16));
    }

    @Test
    void theFirstInLineBacksOffAtOnceIfTheVotersAreTooSlowToAnswer() {
        settle(100);
        sentOnStopRequest(100);

        List<Duration> delays = new ArrayList<>();
        for (int request = 1; request <= 5; request++) {
            delays.addAll(retryDelays(fire(new ShutdownTimer.RequestExpired(), around(100))));
            fire(new ShutdownTimer.Retry(), around(100));
        }

        // Five collisions would give at most 3.5 s.
        assertThat(Collections.max(delays)).isBetween(Duration.ofSeconds(5), Duration.ofSeconds(16));
    }

    @Test
    void aVoterThatKeepsSayingGoodbyeGetsOneQuickHandover() {
        settle(100);
        sentOnStopRequest(100);
        int faulty = ahead(1).getFirst();

        List<Duration> delays = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            fire(new ShutdownTimer.RequestExpired(), around(100));
            delays.addAll(retryDelaysAfterTurnOf(faulty));
            fire(new ShutdownTimer.Retry(), around(100));
        }

        assertThat(delays).map(Duration::toMillis).containsExactly(50L, 500L, 500L);
    }

    @Test
    void aVoterThatKeepsSayingGoodbyeDoesNotPostponeTheNextRequest() {
        settle(100);
        sentOnStopRequest(100);
        fire(new ShutdownTimer.RequestExpired(), around(100));
        int faulty = ahead(1).getFirst();

        assertThat(retryDelaysAfterTurnOf(faulty)).hasSize(1);
        assertThat(retryDelaysAfterTurnOf(faulty)).isEmpty();
    }

    /** Returns some of 100 members whose keys are lower than the own one. */
    private List<Integer> ahead(int count) {
        return IntStream.range(1, 100).filter(member -> key(member).compareTo(own) < 0).limit(count).boxed().toList();
    }

    private List<Duration> retryDelaysAfterTurnOf(int member) {
        asked(member, 100);
        return retryDelays(step(received(member, new Goodbye()), around(100)));
    }

    private static List<Duration> retryDelays(List<ShutdownEffect> effects) {
        return effects.stream()
                .flatMap(effect ->
                        effect instanceof ShutdownEffect.Arm(ShutdownTimer.Retry(), Duration delay)
                                ? Stream.of(delay)
                                : Stream.empty())
                .toList();
    }

    @Test
    void answersThatComeTooLateDoNotCount() {
        settle(4);
        sentOnStopRequest(4);
        answers(4, yes(1), yes(2));

        assertThat(sent(fire(new ShutdownTimer.RequestExpired(), around(4)))).containsExactly(new StopWithdrawn(1));
        assertThat(step(received(3, yes()), around(4))).isEmpty();
    }

    @ParameterizedTest(name = "{0} ms after the request")
    @CsvSource({"1999, true", "2000, false", "7000, false", "-1, false"})
    void aStalledNodeStopsOnlyOnAnswersToARequestThatHasNotExpired(long millis, boolean stops) {
        settle(4);
        sentOnStopRequest(4);
        answers(4, yes(1), yes(2));

        List<ShutdownEffect> effects = coordinator.step(received(3, yes()), around(4), NOW.plusMillis(millis));

        assertThat(sent(effects)).containsExactly(stops ? new Goodbye() : new StopWithdrawn(1));
    }

    @Test
    void whoHasJustGoneDoesNotStay() {
        settle(4);
        sentOnStopRequest(4);
        answers(4, yes(1), yes(2));

        assertThat(sent(step(received(3, new StopAnswer(1, true, true, List.of(key(1)))), around(4))))
                .containsExactly(new StopWithdrawn(1));
    }

    @Test
    void itAgreesWithOneAtATime() {
        settle(7);

        assertThat(asked(1, 7).agrees()).isTrue();
        assertThat(asked(1, 7).agrees()).isTrue();
        assertThat(asked(2, 7).agrees()).isFalse();
        step(received(1, new StopWithdrawn(1)), around(7));
        assertThat(asked(2, 7).agrees()).isTrue();
        fire(new ShutdownTimer.GrantExpired(), around(7));
        assertThat(asked(3, 7).agrees()).isTrue();
    }

    @Test
    void afterAGoodbyeTheNextMayGoAndTheOneThatLeftIsNamed() {
        settle(7);
        asked(1, 7);
        step(received(1, new Goodbye()), around(7));

        assertThat(asked(2, 7)).isEqualTo(new StopAnswer(1, true, true, List.of(key(1))));
        fire(new ShutdownTimer.GoodbyeExpired(key(1)), around(7));
        assertThat(asked(2, 7).gone()).isEmpty();
    }

    @Test
    void aProcessThatHasJustStartedAgreesWithNobody() {
        step(new ShutdownEvent.Started(), around(4));

        assertThat(asked(1, 4)).isEqualTo(new StopAnswer(1, false, true, List.of()));
    }

    @Test
    void whoSeesTooFewOthersDoesNotCountAsStaying() {
        settle(4);

        SortedSet<PublicKey> two = new TreeSet<>(List.of(key(1), key(2)));
        StopAnswer answer =
                (StopAnswer) sent(step(received(1, new AskToStop(1, 3, 0)), around(4, two, true, SOON))).getFirst();

        assertThat(answer.stays()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void whereEveryoneIsNeededForeverNobodyIsAsked(int members) {
        settle(members);

        assertThat(requestStop(members, true)).contains(new ShutdownEffect.Stop(ShutdownReason.NOT_NEEDED));
    }

    @Test
    void aNodeThatNoBlockDependsOnStopsAtOnce() {
        assertThat(requestStop(4, false)).contains(new ShutdownEffect.Stop(ShutdownReason.NOT_NEEDED));
    }

    @Test
    void theEndOfTheGraceEndsTheWaitAndSoDoesAPerson() {
        settle(4);
        sentOnStopRequest(4);
        assertThat(fire(new ShutdownTimer.GraceExpired(), around(4)))
                .contains(new ShutdownEffect.Stop(ShutdownReason.OUT_OF_TIME));

        ShutdownCoordinator other = new ShutdownCoordinator(own);
        other.step(new ShutdownEvent.Requested(GRACE), around(4), NOW);
        assertThat(other.step(new ShutdownEvent.Requested(Duration.ZERO), around(4), NOW))
                .contains(new ShutdownEffect.Stop(ShutdownReason.NOW));
    }

    /** One of three is lost, so the chain needs both others, except between two blocks. */
    @ParameterizedTest
    @CsvSource({"PT10M, 1", "PT1M, 1", "PT59.999S, 2"})
    void afterFiveMinutesOneMayGoBetweenTwoBlocks(Duration untilNextBlock, int staying) {
        settle(3);
        sentOnStopRequest(3);
        fire(new ShutdownTimer.QuorumWaitExpired(), around(3));

        SortedSet<PublicKey> one = new TreeSet<>(List.of(key(1)));
        List<ShutdownEffect> effects = fire(new ShutdownTimer.Retry(), around(3, one, true, untilNextBlock));

        assertThat(sent(effects)).first().isEqualTo(new AskToStop(2, staying, 0));
    }

    @Test
    void aVoterThatCannotBeAskedDoesNotCountAsStaying() {
        settle(4);
        PeerView view = around(4, new TreeSet<>(List.of(key(1), key(2))), true, SOON);

        assertThat(coordinator.step(new ShutdownEvent.Requested(GRACE), view, NOW))
                .contains(new ShutdownEffect.Wait(1));
    }

    @Test
    void itKnowsWhoWaits() {
        settle(4);
        step(received(2, new AskToStop(5, 3, 1)), around(4));
        sentOnStopRequest(4);

        assertThat(coordinator.waiting())
                .containsExactlyInAnyOrder(new PendingShutdown(own, NOW, 0), new PendingShutdown(key(2), NOW, 1));

        step(new ShutdownEvent.Disconnected(key(2)), around(4));
        assertThat(coordinator.waiting()).extracting(PendingShutdown::member).containsExactly(own);
    }

    private void settle(int members) {
        step(new ShutdownEvent.Started(), around(members));
        fire(new ShutdownTimer.EarlierGrantsExpired(), around(members));
    }

    private List<StopMessage> sentOnStopRequest(int members) {
        return sent(requestStop(members, true));
    }

    private List<ShutdownEffect> requestStop(int members, boolean isNeeded) {
        return step(
                new ShutdownEvent.Requested(GRACE), around(members, new TreeSet<>(others(members)), isNeeded, SOON));
    }

    private StopAnswer asked(int member, int members) {
        return (StopAnswer) sent(step(received(member, new AskToStop(1, 3, 0)), around(members))).getFirst();
    }

    private record Said(int member, StopAnswer answer) {}

    private Said yes(int member) {
        return new Said(member, yes());
    }

    private static StopAnswer yes() {
        return answer(true, true);
    }

    private static StopAnswer answer(boolean agrees, boolean stays) {
        return new StopAnswer(1, agrees, stays, List.of());
    }

    private List<ShutdownEffect> answers(int members, Said... said) {
        return Stream.of(said)
                .flatMap(one -> step(received(one.member(), one.answer()), around(members)).stream())
                .toList();
    }

    private ShutdownEvent received(int member, StopMessage message) {
        return new ShutdownEvent.Received(key(member), message);
    }

    private List<ShutdownEffect> fire(ShutdownTimer timer, PeerView peerView) {
        return step(new ShutdownEvent.TimerFired(timer), peerView);
    }

    private List<ShutdownEffect> step(ShutdownEvent event, PeerView peerView) {
        return coordinator.step(event, peerView, NOW);
    }

    private static List<StopMessage> sent(List<ShutdownEffect> effects) {
        return effects.stream()
                .flatMap(effect ->
                        effect instanceof ShutdownEffect.Send(var _, StopMessage message)
                                ? Stream.of(message)
                                : Stream.of())
                .toList();
    }

    private PeerView around(int members) {
        return around(members, new TreeSet<>(others(members)), true, SOON);
    }

    private PeerView around(int members, SortedSet<PublicKey> connected, boolean isNeeded, Duration untilNext) {
        return new PeerView(set(members), true, isNeeded, connected, untilNext);
    }

    private MemberSet set(int size) {
        return new MemberSet(
                IntStream.range(0, size)
                        .mapToObj(i -> new Member(key(i), MasternodeTier.FREE, "address", "node-" + i))
                        .toList());
    }

    private List<PublicKey> others(int members) {
        return IntStream.range(1, members).mapToObj(this::key).sorted().toList();
    }

    private PublicKey key(int member) {
        return keys.signer("masternode " + member).publicKey();
    }
}
