package io.timecoin.node.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CheckAccountsTest {
    private static final Instant NOW = Instant.EPOCH.plusSeconds(1_000);
    private static final int CHECKS = 2_000;
    private static final int PEERS = 3;
    private static final Duration PAUSE = CheckAccounts.PAUSE_PER_CHECK.multipliedBy(CHECKS);

    private final CheckAccounts<String> accounts = new CheckAccounts<>();

    @Test
    void wastedChecksPauseEverybodyAndTheirSenderUntilTheOthersHaveHadATurn() {
        accounts.wasted("faulty", CHECKS, PEERS, NOW);

        assertThat(accounts.admits("honest", NOW.plus(PAUSE).minusNanos(1))).isFalse();
        assertThat(accounts.admits("honest", NOW.plus(PAUSE))).isTrue();
        assertThat(accounts.admits("faulty", NOW.plus(PAUSE.multipliedBy(PEERS)))).isFalse();
        assertThat(accounts.admits("faulty", NOW.plus(PAUSE.multipliedBy(PEERS + 1)))).isTrue();
    }

    @Test
    void theInputsOfOneOwnerCostOneCheckAndEachRecordAnother() {
        List<TxInput> inputs =
                IntStream.range(0, 100)
                        .mapToObj(i -> new TxInput(new OutPoint(Hash.ZERO, i), Bytes.of((byte) (i % 2)), 0))
                        .toList();
        List<TxOutput> outputs =
                List.of(
                        new TxOutput(0, Bytes.of(new byte[Address.MAX_LENGTH])),
                        new TxOutput(0, Bytes.of(new byte[200])));

        assertThat(CheckAccounts.checksOf(new Transaction(1, inputs, outputs, 0, 0))).isEqualTo(3);
    }
}
