package io.timecoin.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.peers.api.KnownPeer;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerEffect.SaveAddresses;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.handshake.Actors;
import io.timecoin.node.wire.ConnectionMessage.PeersResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which addresses survive a restart. */
class KnownPeersTest {
    private final Actors actors = new Actors();
    private final RunningTable table = actors.table(actors.lowest);
    private final LocalNode follower = actors.node("follower", 1);

    @Test
    void gossipAndWhatAnUnknownPeerSaysOfItselfAreNotSaved() {
        table.receive(actors.dialIn(table, follower), new PeersResponse(List.of("10.0.0.1:24100")));

        assertThat(table.all(SaveAddresses.class)).isEmpty();
    }

    @Test
    void aConnectedPeerIsSavedWhenItBecomesAVoter() {
        actors.dialIn(table, follower);

        table.step(new PeerEvent.MembersChanged(List.of(actors.lowest.id(), follower.id())));

        assertThat(saved()).containsExactly(known(follower));
    }

    @Test
    void aReconnectWritesNothing() {
        table.lose(actors.answerDial(table, follower));
        actors.answerDial(table, follower);

        assertThat(table.all(SaveAddresses.class)).hasSize(1);
    }

    @Test
    void anAnnouncedAddressIsSavedBesideAVerifiedOneUntilADialVerifiesIt() {
        KnownPeer verified = known(actors.highest);
        table.lose(actors.answerDial(table, actors.highest));

        table.lose(actors.dialIn(table, announcing("first")));
        table.lose(actors.dialIn(table, announcing("second")));
        assertThat(saved()).containsExactly(verified, at("second"));

        actors.answerDial(table, at("second").address(), actors.highest);
        assertThat(saved()).containsExactly(at("second"));
    }

    @Test
    void anAnnouncedAddressReplacesOneThatWasNeverVerified() {
        table.lose(actors.dialIn(table, announcing("first")));
        table.lose(actors.dialIn(table, announcing("second")));

        assertThat(saved()).containsExactly(at("second"));
    }

    @Test
    void neitherSavedAddressOfAConnectedVoterIsDialled() {
        table.step(new PeerEvent.AddressesLoaded(List.of(known(actors.highest), at("announced"))));
        table.configure();
        actors.dialIn(table, actors.highest);

        table.pass(Duration.ofSeconds(5));

        assertThat(table.dials()).isEmpty();
    }

    @Test
    void aRestartTriesBothAddressesAndKeepsTheVerifiedOne() {
        KnownPeer verified = known(actors.highest);
        table.step(new PeerEvent.AddressesLoaded(List.of(verified, at("announced"))));
        table.configure();

        table.pass(Duration.ofSeconds(1));
        table.step(new PeerEvent.DialFailed(table.dials().getFirst(), "refused"));
        table.pass(Duration.ofSeconds(1));
        assertThat(table.dials()).containsExactlyInAnyOrder(verified.address(), at("announced").address());

        actors.dialIn(table, announcing("another"));
        assertThat(saved()).containsExactly(verified, at("another"));
    }

    @Test
    void everyVoterOfALargeSetIsSaved() {
        List<KnownPeer> voters = IntStream.range(0, 300).mapToObj(i -> known(actors.node("voter-" + i, 1))).toList();
        table.step(new PeerEvent.MembersChanged(voters.stream().map(KnownPeer::id).toList()));
        table.step(new PeerEvent.AddressesLoaded(voters));

        actors.answerDial(table, follower);

        assertThat(saved()).containsAll(voters);
    }

    @Test
    void unknownPeersDisplaceOnlyEachOther() {
        table.step(new PeerEvent.AddressesLoaded(List.of(known(actors.middle), known(follower))));
        table.lose(actors.dialIn(table, actors.highest));

        for (int i = 0; i < 300; i++) {
            table.lose(actors.answerDial(table, actors.node("outsider-" + i, 1)));
            assertThat(saved()).startsWith(known(actors.middle)).contains(known(actors.highest));
            table.forgetEffects();
        }
        actors.answerDial(table, actors.node("last", 1));

        assertThat(saved()).hasSize(2 + KnownPeer.MAX_NON_VOTERS).doesNotContain(known(follower));
    }

    @Test
    void savedVotersAreDialledFirstAndNotHandedOutBeforeTheyAnswer() {
        table.step(new PeerEvent.AddressesLoaded(List.of(known(follower), known(actors.highest))));
        table.configure();

        table.pass(Duration.ofSeconds(1));

        assertThat(table.dials()).containsExactly(Actors.address(actors.highest));
        assertThat(table.entrances()).containsExactly(Actors.address(actors.lowest));
    }

    private List<KnownPeer> saved() {
        return table.all(SaveAddresses.class).getLast().peers();
    }

    private KnownPeer at(String host) {
        return new KnownPeer(actors.highest.id(), new PeerAddress(host + ".time", 24_100));
    }

    private LocalNode announcing(String host) {
        return actors.node(actors.highest.name(), Actors.START, at(host).address());
    }

    private static KnownPeer known(LocalNode node) {
        return new KnownPeer(node.id(), Actors.address(node));
    }
}
