package io.timecoin.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.BlockVerdict.Invalid;
import io.timecoin.node.chain.BlockVerdict.Valid;
import io.timecoin.node.chain.BlockVerdict.Violation;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.crypto.TestKeys;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** The rules for the transactions after the coinbase. */
class BlockSpendsTest {
    private static final Genesis GENESIS = TestGenesis.ofFour();
    private static final MemberSet MEMBERS = GENESIS.memberSet();
    private static final ChainState STATE = ChainState.genesis(GENESIS);
    private static final Ed25519 SIGNATURES = new Ed25519();
    private static final BlockRules RULES =
            new BlockRules(GENESIS, new TransactionRules(GENESIS.type(), GENESIS.hash(), SIGNATURES));

    @Test
    void spendsOfABlockBuildUponOneAnotherAndTheirFeesArePaidToTheMembers() {
        Signer alice = TestKeys.signer("alice");
        Utxo coin = coin(alice, 10_000_000);
        Transaction first = spend(alice, coin.outpoint(), 9_000_000);
        Transaction second = spend(alice, new OutPoint(first.txid(), 0), 8_000_000);
        Block block =
                BlockBuilder.next(
                        GENESIS,
                        STATE,
                        Membership.genesis(MEMBERS),
                        new BlockTerms(RuleSet.NEWEST),
                        List.of(first, second),
                        2_000_000);

        Valid valid = (Valid) check(block, only(coin));

        assertThat(block.header().blockReward()).isEqualTo(blockOf(List.of(), 0).header().blockReward() + 2_000_000);
        assertThat(valid.changes().subList(MEMBERS.size(), valid.changes().size()))
                .containsExactly(
                        new UtxoChange.Spent(coin),
                        new UtxoChange.Created(Utxo.createdBy(first).getFirst()),
                        new UtxoChange.Spent(Utxo.createdBy(first).getFirst()),
                        new UtxoChange.Created(Utxo.createdBy(second).getFirst()));
        assertThat(TransactionEffects.of(block, only(coin))).contains(valid.changes());
    }

    @Test
    void twoSpendsOfOneOutputMakeABlockInvalid() {
        Signer alice = TestKeys.signer("alice");
        Utxo coin = coin(alice, 10_000_000);
        List<Transaction> spends =
                List.of(spend(alice, coin.outpoint(), 9_000_000), spend(alice, coin.outpoint(), 8_000_000));
        Block block =
                BlockBuilder.next(
                        GENESIS, STATE, Membership.genesis(MEMBERS), new BlockTerms(RuleSet.NEWEST), spends, 3_000_000);

        assertThat(((Invalid) check(block, only(coin))).code()).isEqualTo(Violation.INVALID_TRANSACTION);
    }

    @Test
    void eachSliceVerifiesOnlyItsOwnSpendsAndTheVerdictIsThatOfTheWholeBlock() {
        Signer alice = TestKeys.signer("alice");
        Utxo coin = coin(alice, 10_000_000);
        Transaction first = spend(alice, coin.outpoint(), 9_000_000);
        Transaction second = spend(alice, new OutPoint(first.txid(), 0), 8_000_000);
        Block block = blockOf(List.of(first, second), 2_000_000);
        List<Hash> visited = new ArrayList<>();
        BlockRules.Check sliced = RULES.begin(STATE, Membership.genesis(MEMBERS), block, only(coin), visited::add);

        assertThat(sliced.advance(2)).isEmpty();
        assertThat(visited).containsExactly(first.txid());
        Valid valid = (Valid) sliced.advance(2).orElseThrow();

        assertThat(visited).containsExactly(first.txid(), second.txid());
        assertThat(valid).isEqualTo(check(block, only(coin)));
        assertThat(valid.after()).isEqualTo(STATE.after(block, valid.changes()));
    }

    @Test
    void aKnownSumReplacesTheChangesOfItsOwnTransactionsOnly() {
        Signer alice = TestKeys.signer("alice");
        Utxo coin = coin(alice, 10_000_000);
        Transaction first = spend(alice, coin.outpoint(), 9_000_000);
        Transaction second = spend(alice, new OutPoint(first.txid(), 0), 8_000_000);
        Block block = blockOf(List.of(first, second), 2_000_000);
        UtxoAccumulator ofSecond = UtxoAccumulator.EMPTY.apply(TransactionEffects.of(second, Utxo.createdBy(first)));
        KnownPayments known =
                new KnownPayments() {
                    @Override
                    public boolean isChecked(Hash txid) {
                        return true;
                    }

                    @Override
                    public PartialSum sumOf(Block asked) {
                        return new PartialSum(ofSecond, index -> index == 2);
                    }
                };
        BlockRules.Check sliced = RULES.begin(STATE, Membership.genesis(MEMBERS), block, only(coin), known);

        assertThat(sliced.advance(2)).isEmpty();
        assertThat(sliced.advance(2)).contains(check(block, only(coin)));
    }

    @Test
    void onlyAnExistingOutputOfAnEarlierTransactionCanBeSpentAndOnlyOnce() {
        Signer alice = TestKeys.signer("alice");
        Utxo coin = coin(alice, 10_000_000);
        Transaction parent = spend(alice, coin.outpoint(), 9_000_000);
        IntFunction<Transaction> child = vout -> spend(alice, new OutPoint(parent.txid(), vout), 8_000_000);
        Transaction conflicting = spend(alice, new OutPoint(parent.txid(), 0), 7_000_000);

        for (List<Transaction> spends :
                List.of(
                        List.of(parent, child.apply(1)),
                        List.of(parent, child.apply(-1)),
                        List.of(child.apply(0), parent),
                        List.of(parent, child.apply(0), conflicting),
                        List.of(parent, parent))) {
            assertThat(((Invalid) check(blockOf(spends, 2_000_000), only(coin))).sentence()).contains("UNKNOWN_INPUT");
        }
    }

    @Test
    void anOutputThatAnEarlierSliceHasSpentCannotBeSpentAgain() {
        Signer alice = TestKeys.signer("alice");
        Utxo coin = coin(alice, 10_000_000);
        Block block =
                blockOf(
                        List.of(spend(alice, coin.outpoint(), 9_000_000), spend(alice, coin.outpoint(), 8_000_000)),
                        3_000_000);
        BlockRules.Check sliced = RULES.begin(STATE, Membership.genesis(MEMBERS), block, only(coin), _ -> true);

        assertThat(sliced.advance(1)).isEmpty();
        assertThat(((Invalid) sliced.advance(1).orElseThrow()).code()).isEqualTo(Violation.INVALID_TRANSACTION);
    }

    @Test
    void feesThatNobodyPaidAreNotPaidOut() {
        Block block =
                BlockBuilder.next(
                        GENESIS, STATE, Membership.genesis(MEMBERS), new BlockTerms(RuleSet.NEWEST), List.of(), 1);

        assertThat(((Invalid) check(block, _ -> Optional.empty())).code()).isEqualTo(Violation.WRONG_BLOCK_REWARD);
    }

    @Test
    void ownersAreCheckedUnlessThePaymentWasCheckedBefore() {
        Utxo coin = coin(TestKeys.signer("alice"), 10_000_000);
        Block theft = blockOf(List.of(spend(TestKeys.signer("thief"), coin.outpoint(), 9_000_000)), 1_000_000);

        assertThat(((Invalid) check(theft, only(coin))).sentence()).contains("NOT_THE_OWNER");
        assertThat(RULES.check(STATE, Membership.genesis(MEMBERS), theft, only(coin), _ -> true))
                .isInstanceOf(Valid.class);
    }

    @Test
    void aBlockWithAMissingInputHasNoEffects() {
        Transaction payment = spend(TestKeys.signer("alice"), new OutPoint(Hash.ZERO, 3), 9_000_000);

        assertThat(TransactionEffects.of(blockOf(List.of(payment), 0), _ -> Optional.empty())).isEmpty();
    }

    private static Block blockOf(List<Transaction> spends, long fees) {
        return BlockBuilder.next(
                GENESIS, STATE, Membership.genesis(MEMBERS), new BlockTerms(RuleSet.NEWEST), spends, fees);
    }

    private static Utxo coin(Signer owner, long value) {
        OutPoint outpoint = new OutPoint(Hash.ZERO, 3);
        return Utxo.of(outpoint, new TxOutput(value, script(owner)));
    }

    private static UtxoSource only(Utxo coin) {
        return outpoint -> Optional.of(coin).filter(known -> known.outpoint().equals(outpoint));
    }

    private static Transaction spend(Signer owner, OutPoint coin, long value) {
        return SpendProof.sign(
                GENESIS.hash(),
                new Transaction(
                        1,
                        List.of(new TxInput(coin, Bytes.EMPTY, 0)),
                        List.of(new TxOutput(value, script(owner))),
                        0,
                        0),
                owner);
    }

    private static Bytes script(Signer owner) {
        return Bytes.utf8(Address.of(owner.publicKey(), GENESIS.type()).toString());
    }

    private static BlockVerdict check(Block block, UtxoSource unspent) {
        return RULES.check(STATE, Membership.genesis(MEMBERS), block, unspent, _ -> false);
    }
}
