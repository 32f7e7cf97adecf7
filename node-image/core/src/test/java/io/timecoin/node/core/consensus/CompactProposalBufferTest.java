package io.timecoin.node.core.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.accounts.BufferAccounts;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.MasternodeReward;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.step.Slices;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ExtensionMessage.CompactProposal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CompactProposalBufferTest {
    private static final ConnectionId LEADER = new ConnectionId(1);

    private final Map<Hash, Transaction> mempool = new HashMap<>();
    private final Step<NodeEffect> step = new Step<>();
    private List<Hash> fetched = List.of();
    private Optional<ConnectionId> leader = Optional.empty();
    private final CompactProposalBuffer proposals =
            new CompactProposalBuffer(
                    txid -> Optional.ofNullable(mempool.get(txid)),
                    txids -> fetched = txids,
                    connection -> leader.map(connection::equals).orElse(true),
                    new BufferAccounts(_ -> true, _ -> false),
                    Slices.DEFAULT,
                    step);
    private final Transaction held = transaction(1);
    private final Transaction lacked = transaction(2);

    @Test
    void aProposalWaitsForThePaymentsThatAreFetchedAndIsThenTheWholeOne() {
        BlockProposal whole = proposal(List.of(held, lacked));
        hold(held);

        proposals.add(LEADER, CompactProposal.of(whole));

        assertThat(proposals.takeComplete(6)).isEmpty();
        assertThat(fetched).containsExactly(lacked.txid());
        hold(lacked);
        assertThat(proposals.takeComplete(6)).containsExactly(new CompactProposalBuffer.Rebuilt(LEADER, whole));
        assertThat(fetched).isEmpty();
    }

    @Test
    void aProposalOfManyInventedPaymentsDoesNotHoldUpTheFetchingForAnother() {
        proposals.add(LEADER, CompactProposal.of(proposal(List.of(transaction(3), transaction(4), transaction(5)))));

        proposals.add(new ConnectionId(2), CompactProposal.of(proposal(List.of(lacked))));

        assertThat(fetched).hasSize(4).element(1).isEqualTo(lacked.txid());
    }

    @Test
    void onlyTheLeadersPaymentsAreFetchedAndAnothersOnceItLeads() {
        ConnectionId next = new ConnectionId(2);
        leader = Optional.of(LEADER);
        proposals.add(next, CompactProposal.of(proposal(List.of(transaction(3)))));
        assertThat(fetched).isEmpty();
        proposals.add(LEADER, CompactProposal.of(proposal(List.of(lacked))));
        assertThat(fetched).containsExactly(lacked.txid());

        leader = Optional.of(next);
        proposals.takeComplete(6);

        assertThat(fetched).containsExactly(transaction(3).txid());
    }

    @Test
    void aLargeProposalIsRebuiltInALaterStep() {
        BlockProposal whole = proposal(Collections.nCopies(Slices.DEFAULT.deferredTransactions(), held));
        hold(held);
        proposals.add(LEADER, CompactProposal.of(whole));

        assertThat(proposals.takeComplete(6)).isEmpty();
        assertThat(step.end()).singleElement().isInstanceOf(NodeEffect.Arm.class);

        proposals.resume();

        assertThat(proposals.takeComplete(6)).containsExactly(new CompactProposalBuffer.Rebuilt(LEADER, whole));
    }

    @Test
    void nothingIsFetchedForAHeightThatIsDecided() {
        proposals.add(LEADER, CompactProposal.of(proposal(List.of(lacked))));

        assertThat(proposals.takeComplete(7)).isEmpty();
        assertThat(fetched).isEmpty();
    }

    @Test
    void txidsThatExpandBeyondABlockAreRefused() {
        TxOutput filler = new TxOutput(1, Bytes.of(new byte[TransactionRules.MAX_BYTES]));
        Transaction large = new Transaction(1, List.of(), List.of(filler), 0, 0);
        hold(large);

        proposals.add(LEADER, CompactProposal.of(proposal(Collections.nCopies(5, large))));

        assertThat(proposals.takeComplete(6)).isEmpty();
        assertThat(step.end()).singleElement().isInstanceOf(NodeReport.MessageRefused.class);
    }

    @Test
    void theRewardsOfAProposalCountTowardsItsSize() {
        TxOutput filler = new TxOutput(1, Bytes.of(new byte[TransactionRules.MAX_BYTES]));
        Transaction large = new Transaction(1, List.of(), List.of(filler), 0, 0);
        hold(large);

        proposals.add(LEADER, padded(large, BlockRules.MAX_BLOCK_BYTES - 1_000));

        assertThat(proposals.takeComplete(6)).isEmpty();
        assertThat(step.end()).singleElement().isInstanceOf(NodeReport.MessageRefused.class);
    }

    private static CompactProposal padded(Transaction payment, int bytes) {
        Block plain = proposal(List.of(payment)).block();
        Block block =
                new Block(plain.header(), plain.transactions(), List.of(new MasternodeReward("x".repeat(bytes), 0)));
        return CompactProposal.of(new BlockProposal(block, "", Bytes.EMPTY, 0, Optional.empty()));
    }

    private void hold(Transaction payment) {
        mempool.put(payment.txid(), payment);
    }

    private static Transaction transaction(long timestamp) {
        return new Transaction(1, List.of(), List.of(), 0, timestamp);
    }

    private static BlockProposal proposal(List<Transaction> payments) {
        List<Transaction> all = new ArrayList<>(payments);
        all.addFirst(transaction(0));
        Block block = new Block(new BlockHeader(1, 7, Hash.ZERO, Hash.ZERO, 0, 0), all, List.of());
        return new BlockProposal(block, "", Bytes.EMPTY, 0, Optional.empty());
    }
}
