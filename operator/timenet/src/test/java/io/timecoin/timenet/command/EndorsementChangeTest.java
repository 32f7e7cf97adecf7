package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.cli.CommandException;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.ChainMemberStatus;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.MemberStatus;
import io.timecoin.crds.v1alpha1.status.SeatsStatus;
import io.timecoin.crds.v1alpha1.status.StandbyStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The changes, output and errors of {@code timenet endorse} on a chain with four seats. */
class EndorsementChangeTest {
    private static final String OWN = "0a".repeat(32);
    private static final String VOTER = "1b".repeat(32);
    private static final String STANDBY = "2c".repeat(32);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3 | 2c | endorsed free-0 (2c2c2c2c2c2c): it gets a seat",
                "2 | 2c | this network has 2 of the 3 votes that a seat needs",
                "3 | 1b | it has a seat already",
                "3 | 3d | no such standby is registered yet"
            })
    void saysWhatAnEndorsementLeadsTo(int held, String digits, String expected) {
        String id = digits.repeat(32);

        EndorsementChange change = EndorsementChange.endorse(spec("Free", VOTER), status(held), List.of(id));

        assertThat(change.endorsed()).containsOnly(VOTER, id).doesNotHaveDuplicates();
        assertThat(change.report()).singleElement().asString().contains(expected);
    }

    @Test
    void withdrawingSaysThatAVoterKeepsItsVote() {
        EndorsementChange change = EndorsementChange.withdraw(spec("Free", VOTER), status(3), List.of(VOTER, STANDBY));

        assertThat(change.endorsed()).isEmpty();
        assertThat(change.report().getFirst()).endsWith("can vote for as long as it is registered");
        assertThat(change.report().getLast()).endsWith("is not endorsed: nothing to do");
    }

    @Test
    void takesWholeNodeIdsInEitherCase() {
        assertThat(EndorsementChange.parse(List.of(STANDBY.toUpperCase(Locale.ROOT), STANDBY)))
                .containsExactly(STANDBY);
        assertThatThrownBy(() -> EndorsementChange.parse(List.of("2c2c2c2c2c2c")))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("64 hex digits");
    }

    @Test
    void refusesAnOwnMasternodeAndAClosedChain() {
        assertThatThrownBy(() -> EndorsementChange.endorse(spec("Free", ""), status(3), List.of(OWN)))
                .hasMessageStartingWith("gold-0 belongs to this network");
        assertThatThrownBy(() -> EndorsementChange.endorse(spec("Closed", ""), status(3), List.of(STANDBY)))
                .hasMessageStartingWith("spec.chain.admission is Closed");
    }

    private static TimeNetworkSpec spec(String admission, String endorsed) {
        return TimeNetworkCodec.parse(
                        """
                        apiVersion: time-coin.io/v1alpha1
                        kind: TimeNetwork
                        spec:
                          image: time-node:1.1.0
                          chain: {network: Testnet, admission: %s}
                          masternodes: [{name: gold, tier: Gold, replicas: 3}]
                          endorse: [%s]
                        """
                                .formatted(admission, endorsed))
                .getSpec();
    }

    private static TimeNetworkStatus status(int held) {
        ChainMemberStatus voter = new ChainMemberStatus(VOTER, "gold-9", false, true, null, false, null, null);
        StandbyStatus standby = new StandbyStatus(STANDBY, "free-0", false, true, false, false);
        return TimeNetworkStatus.builder()
                .members(
                        List.of(
                                new MemberStatus(
                                        "gold-0", "gold", null, OWN, null, null, true, 7, 3, null, 7, null, null,
                                        null)))
                .chain(
                        ChainStatus.ofHead(7, null, null, null, 4, 3, null, 0)
                                .withMasternodes(4, 0, List.of(voter), null)
                                .withSeats(held, new SeatsStatus(held, 1, 1, List.of(standby))))
                .build();
    }
}
