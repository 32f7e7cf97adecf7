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
import io.timecoin.node.wire.ConnectionMessage.GetPeers;
import io.timecoin.node.wire.ConnectionMessage.PeersResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerExchangeTest {
    private static final Instant NOW = Instant.parse("2026-11-01T00:00:00Z");

    private final Actors actors = new Actors();
    private final RunningTable table = actors.table(actors.lowest);

    @Test
    void onlyTheFirstEightPeersAreAskedForAddresses() {
        List<Integer> requests =
                nodes("watch-").stream()
                        .map(node -> table.sent(actors.dialIn(table, node), GetPeers.class).size())
                        .toList();

        assertThat(requests).containsExactly(1, 1, 1, 1, 1, 1, 1, 1, 0, 0);
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void aSeedThatConnectsLateIsAskedForAMissingVoter(boolean isVoterConnected, int requests) {
        RunningTable follower = actors.table(actors.lowest, PeerSettings.defaults(), List.of(actors.highest.id()));
        follower.configure(Actors.configured(actors.middle));
        nodes("sibling-").forEach(node -> actors.dialIn(follower, node));
        if (isVoterConnected) {
            actors.dialIn(follower, actors.highest);
        }

        ConnectionId seed = actors.answerDial(follower, actors.middle);

        assertThat(follower.sent(seed, GetPeers.class)).hasSize(requests);
    }

    @Test
    void theOperatorsListIsToldBeforeWhatWasLearned() {
        table.configure(Actors.configured(actors.middle));
        actors.dialIn(table, actors.node("an-outsider", 1));
        ConnectionId id = actors.dialIn(table, actors.highest);

        table.receive(id, new GetPeers());

        assertThat(table.sent(id, PeersResponse.class).getFirst().peers())
                .startsWith(Actors.address(actors.middle).toString())
                .contains("an-outsider.time:24100");
    }

    @ParameterizedTest
    @CsvSource({
        "198.51.100.7:5000, 203.0.113.5:24100",
        "10.1.2.3:5000, 203.0.113.5:24100 gold-0.net.svc:24100",
        "[fd12::9]:5000, 203.0.113.5:24100 gold-0.net.svc:24100",
        "127.0.0.1:5000, 203.0.113.5:24100 gold-0.net.svc:24100 127.0.0.1:24151",
    })
    void aPeerIsToldNoAddressThatOnlyLeadsElsewhereFromThere(String peer, String told) {
        table.configure(
                Stream.of("203.0.113.5:24100", "gold-0.net.svc:24100", "127.0.0.1:24151")
                        .map(PeerAddress::parse)
                        .map(address -> new ConfiguredPeer(Optional.empty(), address, ""))
                        .toArray(ConfiguredPeer[]::new));
        ConnectionId id = actors.dialIn(table, actors.highest, peer);

        table.receive(id, new GetPeers());

        assertThat(table.sent(id, PeersResponse.class).getFirst().peers())
                .filteredOn(address -> !address.endsWith(".time:24100"))
                .containsExactlyInAnyOrder(told.split(" "));
    }

    @Test
    void whatAPeerSaysOfItselfIsPassedOnThoughTheOperatorsListNamesAnotherAddress() {
        PeerAddress near = PeerAddress.parse("127.0.0.1:24151");
        table.configure(new ConfiguredPeer(Optional.of(actors.middle.id()), near, ""));
        actors.answerDial(table, near, actors.middle);
        ConnectionId id = actors.dialIn(table, actors.highest, "198.51.100.7:5000");

        table.receive(id, new GetPeers());

        assertThat(table.sent(id, PeersResponse.class).getFirst().peers())
                .contains(Actors.address(actors.middle).toString())
                .doesNotContain(near.toString());
    }

    @Test
    void advertisedAddressesAreToldAtOnceInPlaceOfTheNamesOfTheCluster() {
        table.configure(new ConfiguredPeer(Optional.empty(), PeerAddress.parse("gold-0.net.svc:24100"), ""));
        ConnectionId id = actors.dialIn(table, actors.highest, "10.1.2.3:5000");

        for (String address : List.of("203.0.113.5:24100", "[2001:db8::7]:24100")) {
            table.step(
                    new PeerEvent.Advertised(
                            List.of(
                                    new ConfiguredPeer(
                                            Optional.of(actors.lowest.id()), PeerAddress.parse(address), ""))));
        }

        assertThat(table.sent(id, PeersResponse.class).getLast().peers())
                .startsWith("[2001:db8::7]:24100")
                .doesNotContain("gold-0.net.svc:24100", "203.0.113.5:24100");
    }

    @Test
    void theJoinStringNamesOnlyNodesThatCanServeThisGenesis() {
        PeerAddress reference = PeerAddress.parse("198.51.100.1:24100");
        PeerAddress neverMet = PeerAddress.parse("198.51.100.2:24100");
        PeerAddress follower = PeerAddress.parse("198.51.100.3:24100");
        table.configure(
                new ConfiguredPeer(Optional.empty(), reference, ""),
                new ConfiguredPeer(Optional.of(actors.node("other", 1).id()), neverMet, ""),
                new ConfiguredPeer(Optional.empty(), follower, ""),
                Actors.configured(actors.middle));

        table.receive(table.connected(reference), Actors.plainAck());
        actors.answerDial(table, follower, actors.node("follower", 1));

        assertThat(table.entrances())
                .containsExactly(Actors.address(actors.lowest), follower, Actors.address(actors.middle));
    }

    @Test
    void aPeerThatIsDownIsNeitherSharedNorInTheJoinStringUntilItIsBack() {
        PeerAddress external = PeerAddress.parse("203.0.113.5:24100");
        table.configure(Actors.configured(actors.middle));
        table.step(
                new PeerEvent.Advertised(List.of(new ConfiguredPeer(Optional.of(actors.middle.id()), external, ""))));
        table.lose(actors.answerDial(table, actors.middle));
        table.lose(actors.dialIn(table, actors.node("an-outsider", 1)));
        assertThat(table.entrances()).containsExactly(Actors.address(actors.lowest));

        ConnectionId id = actors.dialIn(table, actors.highest);
        table.receive(id, new GetPeers());
        assertThat(table.sent(id, PeersResponse.class).getFirst().peers())
                .containsExactly(Actors.address(actors.highest).toString());

        actors.dialIn(table, actors.middle);
        assertThat(table.entrances()).contains(external, Actors.address(actors.middle));
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aPeerThatHasMovedIsShownAndSharedWithItsNewAddress(boolean dialsIn) {
        PeerAddress stale = PeerAddress.parse("198.51.100.1:24100");
        table.configure(new ConfiguredPeer(Optional.of(actors.middle.id()), stale, ""));
        table.step(new PeerEvent.DialFailed(stale, "connection refused"));

        ConnectionId id = dialsIn ? actors.dialIn(table, actors.middle) : actors.answerDial(table, actors.middle);

        assertThat(table.peer(id).orElseThrow().address()).isEqualTo(Actors.address(actors.middle));
        assertThat(table.entrances()).containsExactly(Actors.address(actors.lowest), Actors.address(actors.middle));
    }

    @Test
    void aPeerThatIsConfiguredByNameKeepsItAfterARestart() {
        PeerAddress name = Actors.address(actors.middle);
        table.configure(Actors.configured(actors.middle));
        table.step(new PeerEvent.DialFailed(name, "connection refused"));

        PeerAddress ip = new PeerAddress("203.0.113.5", name.port());
        ConnectionId id = actors.dialIn(table, actors.node(actors.middle.name(), 2, ip));

        assertThat(table.peer(id).orElseThrow().address()).isEqualTo(name);
    }

    @Test
    void aNodeDoesNotDialItsOwnConfiguredAddressWhenAPeerSharesIt() {
        PeerAddress own = PeerAddress.parse("203.0.113.5:24100");
        table.configure(new ConfiguredPeer(Optional.of(actors.lowest.id()), own, ""));

        table.receive(actors.dialIn(table, actors.highest), new PeersResponse(List.of(own.toString())));
        table.pass(Duration.ofMinutes(1));

        assertThat(table.dials()).isEmpty();
    }

    @Test
    void addressesThatAreNoneAreLeftOut() {
        ConnectionId id = actors.dialIn(table, actors.highest);
        int before = table.snapshot().knownAddresses();

        table.receive(id, new PeersResponse(List.of("10.0.0.1:24100", "10.0.0.2", "", ":", "x:0")));

        assertThat(table.snapshot().knownAddresses()).isEqualTo(before + 1);
    }

    @Test
    void theAddressesOfOnePeerDoNotFillTheMemory() {
        ConnectionId id = actors.dialIn(table, actors.highest);

        for (int i = 0; i < 10; i++) {
            int part = i;
            table.receive(
                    id,
                    new PeersResponse(
                            IntStream.range(1, 1_000).mapToObj(port -> "10.0.0." + part + ":" + port).toList()));
        }

        assertThat(table.snapshot().knownAddresses()).isEqualTo(1_000);
    }

    @Test
    void aLearnedAddressIsDialledWhileThereAreFewPeers() {
        table.configure();
        ConnectionId id = actors.dialIn(table, actors.highest);
        table.receive(id, new PeersResponse(List.of(Actors.address(actors.middle).toString())));

        table.pass(Duration.ofSeconds(30));
        ConnectionId learned = actors.answerDial(table, actors.middle);

        assertThat(table.dials()).containsExactly(Actors.address(actors.middle));
        assertThat(table.ready()).containsExactly(id, learned);
    }

    @Test
    void aLearnedAddressOfAConnectedPeerIsLeftAloneOnceThatIsKnown() {
        table.configure();
        ConnectionId id = actors.dialIn(table, actors.highest);
        PeerAddress otherName = new PeerAddress("192.0.2.1", 24100);
        table.receive(id, new PeersResponse(List.of(otherName.toString())));

        table.pass(Duration.ofSeconds(30));
        ConnectionId needless = actors.answerDial(table, otherName, actors.highest);

        assertThat(table.closed(needless)).contains(CloseReason.DUPLICATE);
        assertThat(table.ready()).containsExactly(id);
        assertThat(table.counters().refused()).isEqualTo(1);
    }

    /** A peer advertises ten masternodes and ten other nodes. */
    @Test
    void aMasternodeLooksForAllOthersAndForNobodyElseOnceItHasPeersEnough() {
        List<LocalNode> masternodes = nodes("member-");
        List<LocalNode> followers = nodes("watch-");
        List<NodeId> ids = Stream.concat(Stream.of(actors.lowest), masternodes.stream()).map(LocalNode::id).toList();
        RunningTable member = actors.table(actors.lowest, PeerSettings.defaults(), ids);
        member.configure();
        ConnectionId first = actors.dialIn(member, masternodes.getFirst());
        List<LocalNode> all = Stream.concat(followers.stream(), masternodes.stream()).toList();
        member.receive(first, new PeersResponse(all.stream().map(node -> Actors.address(node).toString()).toList()));

        for (int dialled = 0; dialled < 60; dialled++) {
            member.pass(Duration.ofSeconds(1));
            if (member.dials().size() > dialled) {
                PeerAddress address = member.dials().get(dialled);
                all.stream()
                        .filter(node -> Actors.address(node).equals(address))
                        .forEach(node -> actors.answerDial(member, node));
            }
        }

        List<String> names = member.snapshot().peers().stream().map(peer -> peer.peer().name()).toList();
        assertThat(names).containsAll(masternodes.stream().map(LocalNode::name).toList());
        assertThat(names).filteredOn(name -> name.startsWith("watch-")).hasSizeLessThan(8);
        assertThat(member.dials()).doesNotHaveDuplicates();
    }

    private List<LocalNode> nodes(String pool) {
        return IntStream.range(0, 10).mapToObj(i -> actors.node(pool + i, Actors.START)).toList();
    }

    @Test
    void aMasternodeAsksForAddressesWhenAnotherOneJoins() {
        ConnectionId id = actors.dialIn(table, actors.highest);
        int before = table.sent(id, GetPeers.class).size();

        table.step(
                new PeerEvent.MembersChanged(
                        List.of(actors.lowest.id(), actors.highest.id(), actors.node("new-0", 1).id())));

        assertThat(table.sent(id, GetPeers.class)).hasSize(before + 1);
    }

    @Test
    void learnedAddressesThatFailedAreTriedLast() {
        PeerAddressBook book = new PeerAddressBook(10);
        PeerAddress bad = new PeerAddress("10.0.0.1", 1);
        PeerAddress good = new PeerAddress("10.0.0.2", 1);
        book.onGossiped(bad);
        book.onGossiped(good);

        book.onFailure(bad);

        assertThat(book.best(entry -> true).orElseThrow().address()).isEqualTo(good);
    }

    @Test
    void addressesThatWereReachedStayWhenTheBookIsFull() {
        PeerAddressBook book = new PeerAddressBook(3);
        PeerAddress reached = new PeerAddress("10.0.0.1", 1);
        book.onContact(reached, Optional.empty(), NOW);
        for (int i = 2; i < 100; i++) {
            book.onGossiped(new PeerAddress("10.0.0.2", i));
            book.onFailure(new PeerAddress("10.0.0.2", i));
        }
        PeerAddress later = new PeerAddress("10.0.0.3", 1);
        book.onContact(later, Optional.empty(), NOW.plusSeconds(1));

        assertThat(book.size()).isEqualTo(3);
        assertThat(book.all(entry -> entry.lastContact().isPresent()))
                .map(PeerAddressBook.Entry::address)
                .containsExactly(reached, later);
    }

    @Test
    void anAnswerToAReferenceNodeHasAHundredAddressesAtMost() {
        table.configure(
                IntStream.range(1, 200)
                        .mapToObj(port -> new ConfiguredPeer(Optional.empty(), new PeerAddress("10.0.0.1", port), ""))
                        .toArray(ConfiguredPeer[]::new));
        ConnectionId id = Actors.dialInAsReference(table, "10.0.0.9:50000");

        table.receive(id, new GetPeers());

        assertThat(table.sent(id, PeersResponse.class).getFirst().peers()).hasSize(100);
    }
}
