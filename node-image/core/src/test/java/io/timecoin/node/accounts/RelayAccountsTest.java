package io.timecoin.node.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import io.timecoin.node.wire.FinalityMessage.TransactionApprovals;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.WireLimits;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RelayAccountsTest {
    private static final PublicKey HONEST = PublicKey.fromHex("01".repeat(PublicKey.LENGTH));
    private static final PublicKey FAULTY = PublicKey.fromHex("02".repeat(PublicKey.LENGTH));
    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);
    private static final Message BATCH =
            new TransactionApprovals(
                    0,
                    Collections.nCopies(WireLimits.APPROVALS, Hash.ZERO),
                    HONEST,
                    new Signature(Bytes.of(new byte[Signature.LENGTH])));

    private final RelayAccounts accounts = new RelayAccounts();

    @Test
    void aVoterThatSignsWithoutEndIsRelayedAtItsRate() {
        assertThat(relayed(FAULTY, FAULTY, NOW)).isBetween(bytesOf(RelayAccounts.BURST.toSeconds()), bytesOf(9));
        assertThat(relayed(FAULTY, FAULTY, NOW.plusSeconds(2))).isBetween(bytesOf(1), bytesOf(3));
        assertThat(relayed(HONEST, HONEST, NOW)).isGreaterThan(bytesOf(7));
    }

    @Test
    void replaysCostTheirAuthorNothing() {
        relayed(FAULTY, HONEST, NOW);

        assertThat(relayed(FAULTY, HONEST, NOW)).isZero();
        assertThat(relayed(HONEST, HONEST, NOW)).isGreaterThan(bytesOf(7));
    }

    @Test
    void whatARelayPassesOnOfOneAuthorDisplacesNeitherAnothersMessagesNorVotes() {
        PublicKey relay = PublicKey.fromHex("03".repeat(PublicKey.LENGTH));
        Message vote = new BlockVote(Hash.ZERO, 1, "", Bytes.EMPTY, true, Optional.empty());
        relayed(relay, FAULTY, NOW);

        assertThat(relayed(relay, HONEST, NOW)).isGreaterThan(bytesOf(7));
        assertThat(accounts.admit(Optional.of(relay), HONEST, vote, NOW)).isTrue();
    }

    @Test
    void replaysOfManyAuthorsHaveOneLimit() {
        long bytes =
                IntStream.range(10, 99)
                        .mapToLong(i -> relayed(FAULTY, PublicKey.fromHex(("" + i).repeat(PublicKey.LENGTH)), NOW))
                        .sum();

        assertThat(bytes).isLessThan(RelayAccounts.FORWARDED * bytesOf(9));
    }

    @Test
    void aClockThatIsSetBackStopsNoRelay() {
        relayed(HONEST, HONEST, NOW);

        assertThat(relayed(HONEST, HONEST, NOW.minusSeconds(3_600))).isPositive();
    }

    private long relayed(PublicKey sender, PublicKey author, Instant now) {
        return Footprint.of(BATCH)
                * IntStream.range(0, 1_000)
                        .filter(_ -> accounts.admit(Optional.of(sender), author, BATCH, now))
                        .count();
    }

    private static long bytesOf(long seconds) {
        return seconds * RelayAccounts.BYTES_PER_SECOND;
    }
}
