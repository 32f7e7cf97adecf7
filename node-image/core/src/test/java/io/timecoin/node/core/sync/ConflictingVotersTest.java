package io.timecoin.node.core.sync;

import static io.timecoin.node.core.sync.ReportingVoters.HEAD;
import static io.timecoin.node.core.sync.ReportingVoters.UNSEATED;
import static io.timecoin.node.core.sync.ReportingVoters.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.Branch;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.recovery.RewindWitnesses;
import io.timecoin.node.wire.ExtensionMessage.ChainStatus;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** How many voters must report another branch before a node believes them (rewind.md, How a rewind works). */
@ParameterizedClass(name = "{1} of {0} voters")
@CsvSource({"3, 2", "4, 2", "6, 3", "7, 3", "13, 5", "100, 34"})
class ConflictingVotersTest {
    private static final Branch REWOUND = new Branch(HEAD, 1_000);

    private final int size;
    private final int enough;
    private final ReportingVoters node;

    ConflictingVotersTest(int size, int enough) {
        this.size = size;
        this.enough = enough;
        this.node = new ReportingVoters(size, UNSEATED, Branch.ORIGINAL);
    }

    @Test
    void oneTooFewProveNothingAndAreNotStored() {
        node.hearFirst(enough - 1, at(HEAD, REWOUND));
        node.hear(UNSEATED + 1, at(HEAD, REWOUND));

        assertThat(node.conflicting.reason()).isEmpty();
        assertThat(node.chain.rewindWitnesses()).isEqualTo(RewindWitnesses.NONE);
    }

    @Test
    void enoughOfThemCountUntilOneIsBackAtThisHead() {
        node.hearFirst(enough, at(HEAD, REWOUND));
        node.disconnect(1);
        node.hear(1, at(HEAD - 1, Branch.ORIGINAL));
        assertThat(node.conflicting.reason()).isPresent();
        assertThat(node.chain.rewindWitnesses().voters()).hasSize(enough);
        assertThat(node.conflicting.mayRetract(new ConnectionId(1))).isTrue();

        node.hear(1, at(HEAD, Branch.ORIGINAL));

        assertThat(node.conflicting.reason()).isEmpty();
        assertThat(node.conflicting.mayRetract(new ConnectionId(1))).isFalse();
    }

    @Test
    void aRewindAboveTheHeadDropsNothing() {
        node.hearFirst(enough, at(HEAD + 1, new Branch(HEAD + 1, 1_000)));

        assertThat(node.conflicting.reason()).isEmpty();
    }

    @Test
    void votersThatContinuedTheEarlierBranchCountWhileTheyAreConnected() {
        ReportingVoters rehearsed = new ReportingVoters(size, UNSEATED, REWOUND);
        rehearsed.hearFirst(enough, at(HEAD - 1, Branch.ORIGINAL));
        rehearsed.hearFirst(enough - 1, at(HEAD, Branch.ORIGINAL));
        assertThat(rehearsed.conflicting.reason()).isEmpty();

        rehearsed.hear(enough, at(HEAD, Branch.ORIGINAL));
        assertThat(rehearsed.conflicting.reason()).get().asString().endsWith("run time-node resync");

        rehearsed.disconnect(1);
        assertThat(rehearsed.conflicting.reason()).isEmpty();
    }

    @Test
    void aVoterThatHasGivenUpTheEarlierBranchDoesNotCount() {
        ReportingVoters rewound = new ReportingVoters(size, UNSEATED, REWOUND);
        rewound.hearFirst(enough - 1, at(HEAD, new Branch(1, 2_000)));

        rewound.hear(enough, givenUp());

        assertThat(rewound.conflicting.reason()).isEmpty();
    }

    @Test
    void aVoterOfTheEarlierBranchIsAskedUntilItGivesThatUp() {
        ReportingVoters rewound = new ReportingVoters(size, UNSEATED, REWOUND);
        rewound.hearFirst(enough, at(HEAD, Branch.ORIGINAL));
        assertThat(rewound.conflicting.mayRetract(new ConnectionId(1))).isTrue();

        rewound.hear(1, givenUp());

        assertThat(rewound.conflicting.reason()).isEmpty();
        assertThat(rewound.conflicting.mayRetract(new ConnectionId(1))).isFalse();
    }

    private static ChainStatus givenUp() {
        return new ChainStatus(HEAD, Hash.ZERO, Optional.empty(), Optional.of(HEAD + 1));
    }

    @Test
    void itAsksMoreVotersThanARewindCanLeaveBehindUntilItHasDecided() {
        assertThat(node.conflicting.votersToAsk()).isZero();

        node.hearFirst(enough - 1, at(HEAD, REWOUND));
        int leftBehind = size - node.chain.members().quorum();
        assertThat(node.conflicting.votersToAsk() - leftBehind).isEqualTo(enough);

        node.hear(enough, at(HEAD, REWOUND));
        assertThat(node.conflicting.votersToAsk()).isZero();
    }
}
