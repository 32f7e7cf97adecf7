package io.timecoin.node.core.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.simulated.StubSignatures;
import io.timecoin.node.step.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ResendBackoffTest {
    private static final ConnectionId PEER = new ConnectionId(1);
    private static final int SCRIPT_BYTES = 10_000;

    private final Signer leader = new StubSignatures().signer("leader");
    private final Step<NodeEffect> step = new Step<>();
    private final ResendBackoff backoff = new ResendBackoff(step);

    @Test
    void aLargeBlockGoesToAPeerAgainOnlyWhenTheFirstCanHaveArrived() {
        Proposal large = proposal(5, 0, 200);

        assertThat(sendTimes(10_000, large)).containsExactly(0, 4_500, 9_000);
    }

    @Test
    void copiesBackOffToFourSecondsAndNeverStop() {
        assertThat(sendTimes(17_000, proposal(5, 0, 1)))
                .containsExactly(0, 500, 1_000, 2_000, 4_000, 8_000, 12_000, 16_000);
    }

    @Test
    void withAHundredVotersTheFirstCopyWaitsElevenSecondsAndLaterOnesTwentyFive() {
        at(0);
        for (int other = 2; other < 100; other++) {
            backoff.admits(new ConnectionId(other), proposal(5, 0, 1));
        }

        assertThat(sendTimes(90_000, proposal(5, 0, 1))).containsExactly(0, 11_500, 34_500, 59_500, 84_500);
    }

    @Test
    void aClockThatIsSetBackDelaysNoCopy() {
        at(600_000);
        backoff.admits(PEER, proposal(5, 0, 1));

        at(0);

        assertThat(backoff.admits(PEER, proposal(5, 0, 1))).isTrue();
    }

    @Test
    void aNewConnectionANewRoundAndANewHeightGetTheirsAtOnce() {
        at(0);
        assertThat(backoff.admits(PEER, proposal(5, 0, 200))).isTrue();
        assertThat(backoff.admits(PEER, proposal(5, 0, 200))).isFalse();

        assertThat(backoff.admits(new ConnectionId(2), proposal(5, 0, 200))).isTrue();
        assertThat(backoff.admits(PEER, proposal(5, 1, 200))).isTrue();
        assertThat(backoff.admits(PEER, proposal(6, 0, 200))).isTrue();
    }

    /** Returns the times, in milliseconds, at which the proposal is sent if consensus offers it every 500 ms. */
    private List<Integer> sendTimes(int millis, Proposal proposal) {
        List<Integer> times = new ArrayList<>();
        for (int now = 0; now < millis; now += 500) {
            at(now);
            if (backoff.admits(PEER, proposal)) {
                times.add(now);
            }
        }
        return times;
    }

    private void at(int millis) {
        step.begin(Instant.EPOCH.plusMillis(millis));
    }

    private Proposal proposal(long height, int round, int transactions) {
        BlockHeader header = new BlockHeader(1, height, Hash.ZERO, Hash.ZERO, 0, 0);
        Transaction spend =
                new Transaction(
                        1,
                        List.of(new TxInput(new OutPoint(Hash.ZERO, 0), Bytes.utf8("x".repeat(SCRIPT_BYTES)), 0)),
                        List.of(),
                        0,
                        0);
        Block block = new Block(header, Collections.nCopies(transactions + 1, spend), List.of());
        return new Proposal(
                height,
                round,
                block,
                OptionalInt.empty(),
                List.of(),
                leader.publicKey(),
                leader.sign(Bytes.utf8("proposal " + height + " " + round)));
    }
}
