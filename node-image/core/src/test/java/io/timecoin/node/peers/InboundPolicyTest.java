package io.timecoin.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.PeerReport;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.peers.api.PeerSettings.Slots;
import io.timecoin.node.peers.api.PeerSettingsBuilder;
import io.timecoin.node.peers.handshake.Actors;
import io.timecoin.node.wire.LineFault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InboundPolicyTest {
    private static final String BAD_HOST = "10.6.6.6";

    private final Actors actors = new Actors();
    private final RunningTable table = actors.table(actors.highest);

    @Test
    void repeatedFaultsBanAnAddress() {
        misbehaveUntilBanned();

        ConnectionId id = actors.dialIn(table, actors.node("outsider", 1), BAD_HOST + ":50000");

        assertThat(table.closed(id)).contains(CloseReason.BANNED);
        assertThat(table.ready()).isEmpty();
        assertThat(table.reported(report -> report instanceof PeerReport.AddressBanned)).isTrue();
    }

    @Test
    void aMasternodeComesInFromABannedAddress() {
        misbehaveUntilBanned();

        ConnectionId id = actors.dialIn(table, actors.lowest, BAD_HOST + ":50000");

        assertThat(table.ready()).containsExactly(id);
    }

    @Test
    void aReferenceNodeDoesNotComeInFromABannedAddress() {
        misbehaveUntilBanned();

        ConnectionId id = Actors.dialInAsReference(table, BAD_HOST + ":50000");

        assertThat(table.closed(id)).contains(CloseReason.BANNED);
        assertThat(table.sent(id)).isEmpty();
    }

    @Test
    void aBannedAddressHasOneHandshakeAtATime() {
        misbehaveUntilBanned();
        table.accept(BAD_HOST + ":50000");

        ConnectionId second = table.accept(BAD_HOST + ":50001");

        assertThat(table.closed(second)).contains(CloseReason.BANNED);
    }

    @ParameterizedTest
    @CsvSource(
            useHeadersInDisplayName = true,
            value = {
                "faults, apart, since the last, banned",
                "4, PT0S, PT0S, false",
                "5, PT0S, PT4M59.999S, true",
                "5, PT0S, PT5M, false",
                "5, PT1H, PT0S, true",
                "10, PT1H0.001S, PT0S, false"
            })
    void fiveFaultsAtMostAnHourApartBanForFiveMinutes(int faults, Duration apart, Duration since, boolean banned) {
        for (int i = 0; i < faults; i++) {
            table.pass(apart);
            table.receiveBadLine(table.accept(BAD_HOST + ":50000"), LineFault.NOT_JSON);
        }
        table.pass(since);

        ConnectionId id = actors.dialIn(table, actors.node("outsider", 1), BAD_HOST + ":50000");

        assertThat(table.closed(id)).isEqualTo(Optional.of(CloseReason.BANNED).filter(_ -> banned));
    }

    @Test
    void byDefaultOneAddressHoldsEightUnknownPeersAndSixtyFourHandshakes() {
        for (int i = 1; i <= 9; i++) {
            ConnectionId id = actors.dialIn(table, actors.node("outsider-" + i, 1), "10.0.0.1:" + i);
            assertThat(table.closed(id).isPresent()).as("unknown peer %d", i).isEqualTo(i == 9);
        }
        for (int i = 1; i <= 65; i++) {
            assertThat(table.closed(table.accept("10.0.0.2:" + i)).isPresent())
                    .as("handshake %d", i)
                    .isEqualTo(i == 65);
        }
    }

    @Test
    void anHonestNodeOfAnotherNetworkIsNeverBanned() {
        LocalNode misconfigured =
                new LocalNode(
                        actors.keys.signer("other"),
                        "other",
                        "1.0.0",
                        "Mainnet",
                        Actors.GENESIS,
                        1,
                        List.of(),
                        Optional.empty());
        for (int i = 0; i < 20; i++) {
            ConnectionId id = actors.dialIn(table, misconfigured, BAD_HOST + ":50000");
            assertThat(table.closed(id)).contains(CloseReason.WRONG_NETWORK);
        }

        assertThat(table.reported(report -> report instanceof PeerReport.AddressBanned)).isFalse();
    }

    @Test
    void unknownPeersLeaveTheSlotsOfMasternodesFree() {
        RunningTable small = table(new Slots(5, 5, 5));
        ConnectionId first = unknownPeer(small, 1);
        ConnectionId second = unknownPeer(small, 2);

        ConnectionId third = unknownPeer(small, 3);
        ConnectionId member = actors.dialIn(small, actors.lowest);

        assertThat(small.closed(third)).contains(CloseReason.NO_SLOT);
        assertThat(small.ready()).containsExactly(first, second, member);
        assertThat(small.counters().refused()).isEqualTo(1);
    }

    @Test
    void oneAddressHoldsFewConnectionsOfUnknownPeersButAnyOfMasternodes() {
        RunningTable small = table(new Slots(100, 5, 1));
        actors.dialIn(small, actors.node("outsider-1", 1), "10.0.0.1:50001");

        ConnectionId refused = actors.dialIn(small, actors.node("outsider-2", 1), "10.0.0.1:50002");
        actors.dialIn(small, actors.lowest, "10.0.0.1:50003");
        actors.dialIn(small, actors.middle, "10.0.0.1:50004");

        assertThat(small.closed(refused)).contains(CloseReason.NO_SLOT);
        assertThat(small.ready()).hasSize(3);
    }

    @Test
    void oneAddressHasFewUnprovenConnections() {
        RunningTable small = table(new Slots(100, 2, 5));
        small.accept("10.0.0.1:50001");
        small.accept("10.0.0.1:50002");

        ConnectionId third = small.accept("10.0.0.1:50003");
        ConnectionId elsewhere = small.accept("10.0.0.2:50003");

        assertThat(small.closed(third)).contains(CloseReason.NO_SLOT);
        assertThat(small.closed(elsewhere)).isEmpty();
    }

    @Test
    void theSlowestHandshakeMakesRoomWhenAllSlotsAreTaken() {
        RunningTable small = table(new Slots(3, 5, 5));
        ConnectionId slowest = small.accept("10.0.0.1:50001");
        small.accept("10.0.0.2:50001");
        small.accept("10.0.0.3:50001");

        ConnectionId member = actors.dialIn(small, actors.lowest);

        assertThat(small.closed(slowest)).contains(CloseReason.NO_SLOT);
        assertThat(small.ready()).containsExactly(member);
    }

    @Test
    void aNewMemberOfTheSetIsLetIn() {
        RunningTable small = actors.table(actors.highest, settings(new Slots(3, 5, 1)), List.of());
        LocalNode newcomer = actors.node("newcomer", 1);
        ConnectionId first = actors.dialIn(small, newcomer, BAD_HOST + ":50000");
        small.lose(first);
        for (int i = 0; i < 5; i++) {
            small.receiveBadLine(small.accept(BAD_HOST + ":50000"), LineFault.NOT_JSON);
        }

        small.step(new PeerEvent.MembersChanged(List.of(newcomer.id())));
        ConnectionId second = actors.dialIn(small, newcomer, BAD_HOST + ":50000");

        assertThat(small.ready()).containsExactly(second);
    }

    private void misbehaveUntilBanned() {
        for (int i = 0; i < 5; i++) {
            ConnectionId id = table.accept(BAD_HOST + ":" + (40_000 + i));
            table.receiveBadLine(id, LineFault.NOT_JSON);
            assertThat(table.closed(id)).contains(CloseReason.GARBAGE);
        }
    }

    private ConnectionId unknownPeer(RunningTable small, int number) {
        return actors.dialIn(small, actors.node("outsider-" + number, 1), "10.0.0." + number + ":50000");
    }

    private RunningTable table(Slots slots) {
        return actors.table(actors.highest, settings(slots), actors.ids());
    }

    private static PeerSettings settings(Slots slots) {
        return new PeerSettingsBuilder().slots(slots).build();
    }
}
