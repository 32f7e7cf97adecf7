package io.timecoin.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.peers.handshake.Actors;
import io.timecoin.node.wire.ConnectionMessage.PeersResponse;
import io.timecoin.node.wire.ConnectionMessage.Ping;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which dials are repeated without backoff, under production settings. */
class UnreachableVotersTest {
    /** The pause between unanswered dials, with its jitter. */
    private static final Duration PAUSE = Duration.ofMillis(1_250);

    private static final Duration PAUSE_OF_HUNDRED = PAUSE.multipliedBy(10);
    private static final int REFUSALS = 8;

    private final Actors actors = new Actors();
    private final RunningTable table = actors.table(actors.lowest);
    private final PeerAddress voter = Actors.address(actors.highest);

    @Test
    void aVoterBehindADeadPathIsDialledEverySecondByEitherSide() {
        RunningTable higher = actors.table(actors.highest);
        higher.configure(Actors.configured(actors.lowest));
        PeerEvent event = new PeerEvent.PathLost(actors.answerDial(higher, actors.lowest));

        for (int i = 0; i < 100; i++) {
            assertThat(dialsSoonAfter(higher, event)).containsExactly(Actors.address(actors.lowest));
            event = unanswered(Actors.address(actors.lowest));
        }

        assertThat(higher.counters().closed()).containsOnlyKeys(CloseReason.DEAD_PATH);
    }

    @Test
    void aVoterThatHadDialledInIsDialledBackEvenIfItIsNotConfigured() {
        ConnectionId id = actors.dialIn(table, actors.highest);

        assertThat(dialsSoonAfter(table, new PeerEvent.PathLost(id))).containsExactly(voter);
        assertThat(dialsSoonAfter(table, unanswered(voter))).containsExactly(voter);
    }

    @Test
    void repeatedOutagesAreNoFlapping() {
        table.configure(Actors.configured(actors.highest));
        for (int outage = 0; outage < FlapDetector.REPORTED_FROM; outage++) {
            ConnectionId id = actors.answerDial(table, actors.highest);
            assertThat(dialsSoonAfter(table, new PeerEvent.PathLost(id))).containsExactly(voter);
        }

        assertThat(table.flapping()).isEmpty();
    }

    @Test
    void aPathThatDiesDuringTheHandshakeCountsAsAnUnansweredDial() {
        table.configure(Actors.configured(actors.highest));

        assertThat(dialsSoonAfter(table, new PeerEvent.PathLost(table.connected(voter)))).containsExactly(voter);
    }

    @Test
    void aRefusalAfterALongOutageStartsAtTheFirstBackoff() {
        table.configure(Actors.configured(actors.highest));
        for (int i = 0; i < 10; i++) {
            assertThat(dialsSoonAfter(table, unanswered(voter))).containsExactly(voter);
        }

        assertThat(dialsSoonAfter(table, new PeerEvent.DialFailed(voter, "refused"))).isEmpty();

        table.pass(Duration.ofSeconds(12));
        assertThat(table.dials()).containsExactly(voter);
    }

    @Test
    void aPeerThatIsNoVoterKeepsTheBackoff() {
        LocalNode follower = actors.node("follower", 1);
        table.configure(new ConfiguredPeer(Optional.empty(), Actors.address(follower), ""));
        ConnectionId id = actors.answerDial(table, follower);

        assertThat(dialsSoonAfter(table, new PeerEvent.PathLost(id))).isEmpty();
    }

    @Test
    void aVoterThatLosesItsSeatIsBackedOffAgain() {
        table.configure(Actors.configured(actors.highest));
        table.step(new PeerEvent.MembersChanged(List.of(actors.lowest.id())));

        assertThat(dialsSoonAfter(table, unanswered(voter))).isEmpty();
    }

    @Test
    void ofTwoAddressesOfAVoterOnlyTheOneThatWorkedIsDialledFast() {
        PeerAddress stale = PeerAddress.parse("198.51.100.1:24100");
        ConfiguredPeer configured = new ConfiguredPeer(Optional.of(actors.highest.id()), stale, "");
        table.configure(configured);
        table.step(new PeerEvent.DialFailed(stale, "refused"));
        table.receive(actors.dialIn(table, actors.middle), new PeersResponse(List.of(voter.toString())));
        table.pass(PAUSE);
        ConnectionId id = actors.answerDial(table, actors.highest);
        table.configure(configured);

        assertThat(dialsSoonAfter(table, new PeerEvent.PathLost(id))).containsExactly(voter);
        assertThat(dialsSoonAfter(table, unanswered(voter))).containsExactly(voter);
    }

    @Test
    void manyUnreachableVotersAreDialledNoFasterThanTen() {
        List<LocalNode> voters = IntStream.range(0, 100).mapToObj(i -> actors.node("voter-" + i, 1)).toList();
        RunningTable large =
                actors.table(voters.getFirst(), PeerSettings.defaults(), voters.stream().map(LocalNode::id).toList());
        actors.dialIn(large, voters.getLast());
        large.configure(voters.stream().map(Actors::configured).toArray(ConfiguredPeer[]::new));

        int answered = 0;
        for (int second = 0; second < 60; second++) {
            large.pass(Duration.ofSeconds(1));
            while (answered < large.dials().size()) {
                large.step(unanswered(large.dials().get(answered++)));
            }
        }

        assertThat(answered).isBetween(300, 600);
    }

    @Test
    void inALargeSetARestartingVoterIsRedialledWithoutBackoffByTheLowerId() {
        RunningTable lower = amongHundredVoters(actors.lowest, actors.highest);

        assertThat(dialsAfterRefusals(lower, voter)).isEqualTo(REFUSALS);
    }

    @Test
    void inALargeSetAVoterThatStaysDownGetsTheBackoff() {
        RunningTable lower = amongHundredVoters(actors.lowest, actors.highest);
        for (int i = 0; i < 10; i++) {
            dialsAfterRefusals(lower, voter);
        }

        assertThat(dialsAfterRefusals(lower, voter)).isLessThan(4);
    }

    @Test
    void inALargeSetTheHigherIdLeavesTheDialToTheRestartingVoter() {
        RunningTable higher = amongHundredVoters(actors.highest, actors.lowest);

        assertThat(dialsAfterRefusals(higher, Actors.address(actors.lowest))).isLessThan(4);
    }

    @Test
    void inALargeSetANodeWithoutASeatKeepsTheBackoff() {
        RunningTable follower = amongHundredVoters(actors.lowest, actors.highest);
        follower.step(new PeerEvent.MembersChanged(hundredVoters(actors.middle, actors.highest)));

        assertThat(dialsAfterRefusals(follower, voter)).isLessThan(4);
    }

    @Test
    void inALargeSetFailedHandshakesKeepTheBackoff() {
        RunningTable lower = amongHundredVoters(actors.lowest, actors.highest);
        lower.lose(lower.connected(voter));
        lower.pass(PAUSE_OF_HUNDRED);
        lower.forgetEffects();

        lower.lose(lower.connected(voter));
        lower.pass(PAUSE_OF_HUNDRED);

        assertThat(lower.dials()).isEmpty();
    }

    @Test
    void inALargeSetTheHigherIdPostponesItsFirstDialOnlyUntilHandshakesAreQuickAgain() {
        RunningTable higher =
                actors.table(actors.highest, PeerSettings.defaults(), hundredVoters(actors.highest, actors.lowest));
        LocalNode slow = actors.node("voter-2", 1);
        ConfiguredPeer first = new ConfiguredPeer(Optional.empty(), Actors.address(slow), "");
        higher.configure(first);
        ConnectionId id = higher.connected(first.address());
        higher.pass(Duration.ofSeconds(2));
        actors.answer(higher, id, slow);
        higher.forgetEffects();

        higher.configure(first, Actors.configured(actors.lowest));
        for (int i = 0; i < DialWindow.QUICK_TO_RECOVER; i++) {
            assertThat(higher.dials()).isEmpty();
            actors.dialIn(higher, actors.node("voter-" + (3 + i), 1));
        }

        assertThat(higher.dials()).containsExactly(Actors.address(actors.lowest));
    }

    /** Returns a table that has met a voter, and then dialled its only configured peer. */
    private RunningTable amongHundredVoters(LocalNode local, LocalNode peer) {
        RunningTable large = actors.table(local, PeerSettings.defaults(), hundredVoters(local, peer));
        actors.dialIn(large, actors.node("voter-2", 1));
        large.configure(Actors.configured(peer));
        return large;
    }

    private List<NodeId> hundredVoters(LocalNode one, LocalNode other) {
        return Stream.concat(Stream.of(one, other), IntStream.range(2, 100).mapToObj(i -> actors.node("voter-" + i, 1)))
                .map(LocalNode::id)
                .toList();
    }

    /** Refuses the open dial, if any, once in each pause, and counts the dials that follow. */
    private static int dialsAfterRefusals(RunningTable table, PeerAddress address) {
        table.forgetEffects();
        for (int i = 0; i < REFUSALS; i++) {
            table.step(new PeerEvent.DialFailed(address, "connection refused"));
            table.pass(PAUSE_OF_HUNDRED);
        }
        return Collections.frequency(table.dials(), address);
    }

    @Test
    void aConnectionThatThePeerHasGivenUpIsProbedWhenItDialsAgain() {
        table.configure(Actors.configured(actors.highest));
        ConnectionId halfOpen = actors.answerDial(table, actors.highest);
        table.forgetEffects();

        ConnectionId fresh = actors.dialIn(table, actors.highest);
        assertThat(table.sent(halfOpen, Ping.class)).hasSize(1);
        table.lose(halfOpen);

        assertThat(table.ready()).containsExactly(fresh);
    }

    private static PeerEvent unanswered(PeerAddress address) {
        return new PeerEvent.DialUnanswered(address, "connection timed out");
    }

    private static List<PeerAddress> dialsSoonAfter(RunningTable table, PeerEvent event) {
        table.forgetEffects();
        table.step(event);
        table.pass(PAUSE);
        return table.dials();
    }
}
