package io.timecoin.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.TestKeys;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.Branch;
import io.timecoin.node.masternode.Closings;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.masternode.MembershipCodec;
import io.timecoin.node.masternode.Motion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BlockTermsTest {
    private static final Genesis CLOSED = TestGenesis.ofFour(RuleSet.FIRST);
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

        Membership after = Membership.genesis(OPEN.memberSet()).after(block, OPEN.type(), OPEN.admission());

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
                                new BlockTerms(RuleSet.FIRST, Optional.of(new Motion(Motion.Kind.ABSENT, ABSENT)))))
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
        Membership later = new Membership(1, OPEN.memberSet(), List.of(), List.of(), new TreeMap<>());
        BlockTerms third = new BlockTerms(RuleSet.THIRD);
        Block other = BlockBuilder.next(OPEN, ChainState.genesis(OPEN), later, third, List.of(), 0);

        assertThat(violation(OPEN, RuleSet.SECOND, third)).isEmpty();
        assertThat(violation(CLOSED, RuleSet.THIRD, third)).isEmpty();
        assertThat(violation(OPEN, RuleSet.THIRD, other)).contains(BlockVerdict.Violation.WRONG_COINBASE);
    }

    @Test
    void theBlockThatActivatesSeatsCarriesNoMotion() {
        Member fifth = new Member(TestKeys.signer("fifth").publicKey(), MasternodeTier.FREE, "TIME0fifth", "fifth");
        Genesis five = open(Stream.concat(OPEN.members().stream(), Stream.of(fifth)).toList());
        BlockTerms unseating = new BlockTerms(RuleSet.THIRD, Optional.of(new Motion(Motion.Kind.UNSEAT, ABSENT)));

        assertThat(violation(five, RuleSet.THIRD, unseating)).isEmpty();
        assertThat(violation(five, RuleSet.SECOND, unseating)).contains(BlockVerdict.Violation.WRONG_MOTION);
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

        assertThat(BlockTerms.of(new Block(block(OPEN, REMOVAL).header(), List.of(coinbase), List.of())))
                .contains(new BlockTerms(RuleSet.SECOND));
    }

    @Test
    void everyOutputOfACoinbaseButItsCommitmentCanBeSpent() {
        TxOutput commitment = block(OPEN, new BlockTerms(RuleSet.THIRD)).transactions().getFirst().outputs().getLast();
        List<TxOutput> outputs =
                List.of(new TxOutput(1, commitment.scriptPubkey()), new TxOutput(0, Bytes.utf8("owner")), commitment);

        assertThat(Utxo.createdBy(new Transaction(1, List.of(), outputs, 0, 0)))
                .extracting(utxo -> utxo.outpoint().vout())
                .containsExactly(0, 1);
    }

    @Test
    void aRewindBlockBeginsABranchWithTheSameVotersAndNoEarlierSet() {
        for (RuleSet rules : RuleSet.values()) {
            BlockTerms rewind = new BlockTerms(rules, Optional.empty(), Optional.of(1_000L));
            Block block = block(CLOSED, rewind);
            Membership before = Membership.genesis(CLOSED.memberSet());

            Membership after = before.after(block, CLOSED.type(), CLOSED.admission());

            assertThat(violation(CLOSED, rules, block)).isEmpty();
            assertThat(BlockRules.faultOfBody(block)).isEmpty();
            assertThat(BlockTerms.of(block)).contains(rewind);
            assertThat(after.branch()).isEqualTo(new Branch(1, 1_000));
            assertThat(after.setOf(1_000)).contains(before.set());
            assertThat(after.setOf(0)).isEmpty();
            assertThat(after.setOf(999)).isEmpty();
            assertThat(MembershipCodec.read(MembershipCodec.write(after))).isEqualTo(after);
        }
    }

    @Test
    void laterChangesOfTheVotersStayOnTheBranch() {
        Block rewind = block(OPEN, new BlockTerms(RuleSet.SECOND, Optional.empty(), Optional.of(1_000L)));
        Membership rewound = Membership.genesis(OPEN.memberSet()).after(rewind, OPEN.type(), OPEN.admission());

        List<Membership> changed =
                List.of(
                        rewound.after(block(OPEN, REMOVAL), OPEN.type(), OPEN.admission()),
                        rewound.recovered(Set.of(ABSENT)));

        assertThat(changed).allMatch(after -> after.number() == 1_001 && after.branch().equals(rewound.branch()));
    }

    @Test
    void aRewindBlockRaisesTheSetNumberAndDoesNothingElse() {
        Optional<Long> set = Optional.of(1_000L);
        BlockTerms plain = new BlockTerms(RuleSet.SECOND, Optional.empty(), set);
        Block rewind = block(OPEN, plain);
        Membership rewound = Membership.genesis(OPEN.memberSet()).after(rewind, OPEN.type(), OPEN.admission());
        Block paying =
                new Block(
                        rewind.header(),
                        List.of(rewind.transactions().getFirst(), rewind.transactions().getFirst()),
                        rewind.masternodeRewards());
        TransactionRules rules = new TransactionRules(OPEN.type(), OPEN.hash(), new Ed25519()).under(RuleSet.SECOND);

        assertThat(violation(OPEN, RuleSet.FIRST, plain)).contains(BlockVerdict.Violation.WRONG_COINBASE);
        assertThat(violation(OPEN, RuleSet.SECOND, new BlockTerms(RuleSet.SECOND, REMOVAL.motion(), set)))
                .contains(BlockVerdict.Violation.WRONG_COINBASE);
        assertThat(violation(OPEN, RuleSet.SECOND, paying)).contains(BlockVerdict.Violation.WRONG_COINBASE);
        assertThat(
                        new BlockRules(OPEN, rules)
                                .check(ChainState.genesis(OPEN), rewound, rewind, _ -> Optional.empty(), _ -> false))
                .isInstanceOf(BlockVerdict.Invalid.class);
    }

    @Test
    void onlyABlockThatSettlesActivatesRuleSet4() {
        assertThat(violation(CLOSED, RuleSet.THIRD, BlockTerms.settling(RuleSet.FOURTH))).isEmpty();
        assertThat(violation(CLOSED, RuleSet.THIRD, new BlockTerms(RuleSet.FOURTH)))
                .contains(BlockVerdict.Violation.WRONG_MOTION);
        assertThat(violation(CLOSED, RuleSet.FOURTH, new BlockTerms(RuleSet.FOURTH))).isEmpty();
    }

    @Test
    void neitherAnEarlierRuleSetNorARewindBlockSettles() {
        BlockTerms rewind = new BlockTerms(RuleSet.FOURTH, Optional.empty(), Optional.of(1_000L), true);

        assertThat(violation(CLOSED, RuleSet.THIRD, BlockTerms.settling(RuleSet.THIRD)))
                .contains(BlockVerdict.Violation.WRONG_COINBASE);
        assertThat(violation(CLOSED, RuleSet.FOURTH, rewind)).contains(BlockVerdict.Violation.WRONG_COINBASE);
    }

    @Test
    void aBlockThatSettlesBeginsASetWithTheSameVotersAlsoOnAClosedChain() {
        for (Genesis genesis : List.of(CLOSED, OPEN)) {
            Block block = block(genesis, BlockTerms.settling(RuleSet.FOURTH));

            Membership after =
                    Membership.genesis(genesis.memberSet()).after(block, genesis.type(), genesis.admission());

            assertThat(BlockRules.faultOfBody(block)).isEmpty();
            assertThat(BlockTerms.closes(block)).isTrue();
            assertThat(after.number()).isOne();
            assertThat(after.setOf(0)).contains(after.set());
            assertThat(after.closings()).isEqualTo(new Closings(1, 1));
            assertThat(MembershipCodec.read(MembershipCodec.write(after))).isEqualTo(after);
        }
    }

    @Test
    void everyMotionThatChangesASeatClosesUnderRuleSet4() {
        for (Motion.Kind kind : Motion.Kind.values()) {
            Optional<Motion> motion = Optional.of(new Motion(kind, ABSENT));

            assertThat(new BlockTerms(RuleSet.FOURTH, motion).closes()).isEqualTo(kind != Motion.Kind.ABSENT);
            assertThat(new BlockTerms(RuleSet.THIRD, motion).closes()).isFalse();
        }
        Block unseating =
                block(OPEN, new BlockTerms(RuleSet.FOURTH, Optional.of(new Motion(Motion.Kind.UNSEAT, ABSENT))));
        assertThat(Membership.genesis(OPEN.memberSet()).after(unseating, OPEN.type(), OPEN.admission()).closings())
                .isEqualTo(new Closings(1, 0));
    }

    private static Genesis open(List<Member> members) {
        return new Genesis(
                "open", CLOSED.type(), 2, CLOSED.genesisTime(), AdmissionRule.FREE, CLOSED.rules(), members, List.of());
    }

    private static Block block(Genesis genesis, BlockTerms terms) {
        return BlockBuilder.next(
                genesis, ChainState.genesis(genesis), Membership.genesis(genesis.memberSet()), terms, List.of(), 0);
    }

    private static Optional<BlockVerdict.Violation> violation(Genesis genesis, RuleSet inForce, BlockTerms terms) {
        return violation(genesis, inForce, block(genesis, terms));
    }

    private static Optional<BlockVerdict.Violation> violation(Genesis genesis, RuleSet inForce, Block block) {
        TransactionRules rules = new TransactionRules(genesis.type(), genesis.hash(), new Ed25519()).under(inForce);
        BlockVerdict verdict =
                new BlockRules(genesis, rules)
                        .check(
                                ChainState.genesis(genesis),
                                Membership.genesis(genesis.memberSet()),
                                block,
                                _ -> Optional.empty(),
                                _ -> false);
        return verdict instanceof BlockVerdict.Invalid invalid ? Optional.of(invalid.code()) : Optional.empty();
    }
}
