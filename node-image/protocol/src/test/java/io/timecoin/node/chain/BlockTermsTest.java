package io.timecoin.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.TestKeys;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.masternode.Motion;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BlockTermsTest {
    private static final Genesis CLOSED = TestGenesis.ofFour();
    private static final Genesis OPEN = open(CLOSED.members());
    private static final PublicKey ABSENT = CLOSED.members().getFirst().publicKey();
    private static final BlockTerms REMOVAL =
            new BlockTerms(RuleSet.SECOND, Optional.of(new Motion(Motion.Kind.ABSENT, ABSENT)));

    @Test
    void rulesGoForwardAndNeverBack() {
        assertThat(violation(OPEN, RuleSet.FIRST, new BlockTerms(RuleSet.SECOND))).isEmpty();
        assertThat(violation(OPEN, RuleSet.SECOND, new BlockTerms(RuleSet.FIRST)))
                .contains(BlockVerdict.Violation.WRONG_VERSION);
    }

    @Test
    void theVersionOfTheGenesisBlockIsNoNumberOfRules() {
        assertThat(RuleSet.of(OPEN.block().header())).contains(RuleSet.FIRST);
    }

    @Test
    void whoIsNamedAsAbsentLeavesWithThatBlock() {
        Block block = block(OPEN, REMOVAL);

        Membership after =
                Membership.genesis(OPEN.memberSet()).after(block, OPEN.type(), OPEN.admission());

        assertThat(violation(OPEN, RuleSet.SECOND, REMOVAL)).isEmpty();
        assertThat(BlockRules.faultOfBody(block)).isEmpty();
        assertThat(after.set().members()).isEqualTo(OPEN.members().subList(1, 4));
    }

    @Test
    void nobodyIsAbsentByTheFirstRules() {
        assertThat(
                        violation(
                                OPEN,
                                RuleSet.FIRST,
                                new BlockTerms(
                                        RuleSet.FIRST,
                                        Optional.of(new Motion(Motion.Kind.ABSENT, ABSENT)))))
                .contains(BlockVerdict.Violation.WRONG_COINBASE);
    }

    @Test
    void nobodyIsAbsentFromAClosedNetworkOrASetOfThree() {
        assertThat(List.of(CLOSED, open(CLOSED.members().subList(0, 3))))
                .allSatisfy(genesis ->
                        assertThat(violation(genesis, RuleSet.SECOND, REMOVAL))
                                .contains(BlockVerdict.Violation.WRONG_MOTION));
    }

    @Test
    void aBlockOfTheThirdRulesCommitsToItsMembership() {
        Membership later =
                new Membership(1, OPEN.memberSet(), List.of(), List.of(), new TreeMap<>());
        BlockTerms third = new BlockTerms(RuleSet.THIRD);
        Block other = BlockBuilder.next(OPEN, ChainState.genesis(OPEN), later, third, List.of(), 0);

        assertThat(violation(OPEN, RuleSet.SECOND, third)).isEmpty();
        assertThat(violation(CLOSED, RuleSet.THIRD, third)).isEmpty();
        assertThat(violation(OPEN, RuleSet.THIRD, other))
                .contains(BlockVerdict.Violation.WRONG_COINBASE);
    }

    @Test
    void theBlockThatActivatesSeatsCarriesNoMotion() {
        Member fifth =
                new Member(
                        TestKeys.signer("fifth").publicKey(),
                        MasternodeTier.FREE,
                        "TIME0fifth",
                        "fifth");
        Genesis five = open(Stream.concat(OPEN.members().stream(), Stream.of(fifth)).toList());
        BlockTerms unseating =
                new BlockTerms(RuleSet.THIRD, Optional.of(new Motion(Motion.Kind.UNSEAT, ABSENT)));

        assertThat(violation(five, RuleSet.THIRD, unseating)).isEmpty();
        assertThat(violation(five, RuleSet.SECOND, unseating))
                .contains(BlockVerdict.Violation.WRONG_MOTION);
    }

    @Test
    void onlyABlockOfTheThirdRulesNamesItsMembership() {
        assertThat(BlockTerms.membershipOf(block(OPEN, new BlockTerms(RuleSet.THIRD))))
                .contains(Membership.genesis(OPEN.memberSet()).hash());
        assertThat(BlockTerms.membershipOf(block(OPEN, REMOVAL))).isEmpty();
    }

    @Test
    void aCoinbaseWithoutOutputsStatesNoMotion() {
        Transaction coinbase = new Transaction(1, List.of(), List.of(), 0, 0);

        assertThat(
                        BlockTerms.of(
                                new Block(
                                        block(OPEN, REMOVAL).header(),
                                        List.of(coinbase),
                                        List.of())))
                .contains(new BlockTerms(RuleSet.SECOND));
    }

    @Test
    void everyOutputOfACoinbaseButItsCommitmentCanBeSpent() {
        TxOutput commitment =
                block(OPEN, new BlockTerms(RuleSet.THIRD))
                        .transactions()
                        .getFirst()
                        .outputs()
                        .getLast();
        List<TxOutput> outputs =
                List.of(
                        new TxOutput(1, commitment.scriptPubkey()),
                        new TxOutput(0, Bytes.utf8("owner")),
                        commitment);

        assertThat(Utxo.createdBy(new Transaction(1, List.of(), outputs, 0, 0)))
                .extracting(utxo -> utxo.outpoint().vout())
                .containsExactly(0, 1);
    }

    private static Genesis open(List<Member> members) {
        return new Genesis(
                "open",
                CLOSED.type(),
                2,
                CLOSED.genesisTime(),
                AdmissionRule.FREE,
                members,
                List.of());
    }

    private static Block block(Genesis genesis, BlockTerms terms) {
        return BlockBuilder.next(
                genesis,
                ChainState.genesis(genesis),
                Membership.genesis(genesis.memberSet()),
                terms,
                List.of(),
                0);
    }

    private static Optional<BlockVerdict.Violation> violation(
            Genesis genesis, RuleSet inForce, BlockTerms terms) {
        return violation(genesis, inForce, block(genesis, terms));
    }

    private static Optional<BlockVerdict.Violation> violation(
            Genesis genesis, RuleSet inForce, Block block) {
        TransactionRules rules =
                new TransactionRules(genesis.type(), genesis.hash(), new Ed25519()).under(inForce);
        BlockVerdict verdict =
                new BlockRules(genesis, rules)
                        .check(
                                ChainState.genesis(genesis),
                                Membership.genesis(genesis.memberSet()),
                                block,
                                _ -> Optional.empty(),
                                _ -> false);
        return verdict instanceof BlockVerdict.Invalid invalid
                ? Optional.of(invalid.code())
                : Optional.empty();
    }
}
