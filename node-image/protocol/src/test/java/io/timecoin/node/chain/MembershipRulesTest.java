package io.timecoin.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.TransactionVerdict.Invalid;
import io.timecoin.node.chain.TransactionVerdict.Valid;
import io.timecoin.node.chain.TransactionVerdict.Violation;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.crypto.TestKeys;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MembershipRecord;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MembershipRulesTest {
    private static final long TIME = 100_000_000;
    private static final Hash CHAIN = Sha256.hash(Bytes.utf8("chain"));
    private static final OutPoint COIN = new OutPoint(Hash.ZERO, 1);

    private final Ed25519 signatures = new Ed25519();
    private final Signer owner = TestKeys.signer("owner");
    private final Signer masternode = TestKeys.signer("masternode");

    @Test
    void aMasternodeJoinsWithTheCollateralOfItsTier() {
        assertThat(check(AdmissionRule.COLLATERAL, join(MasternodeTier.BRONZE), 1_000 * TIME))
                .isInstanceOf(Valid.class);
        assertThat(check(AdmissionRule.COLLATERAL, join(MasternodeTier.GOLD), 100_000 * TIME))
                .isInstanceOf(Valid.class);
        assertThat(check(AdmissionRule.COLLATERAL, leave(), 0)).isInstanceOf(Valid.class);
    }

    @Test
    void lessThanTheCollateralIsRefused() {
        assertThat(violation(check(AdmissionRule.FREE, join(MasternodeTier.BRONZE), 1_000 * TIME - 1)))
                .isEqualTo(Violation.BAD_MEMBERSHIP);
    }

    @Test
    void freeMasternodesJoinOnlyWhereTheGenesisAdmitsThem() {
        assertThat(check(AdmissionRule.FREE, join(MasternodeTier.FREE), 0)).isInstanceOf(Valid.class);
        assertThat(violation(check(AdmissionRule.COLLATERAL, join(MasternodeTier.FREE), 0)))
                .isEqualTo(Violation.BAD_MEMBERSHIP);
    }

    @Test
    void whereMasternodesNeverChangeNobodyJoinsOrLeaves() {
        assertThat(violation(check(AdmissionRule.CLOSED, join(MasternodeTier.BRONZE), 1_000 * TIME)))
                .isEqualTo(Violation.BAD_MEMBERSHIP);
        assertThat(violation(check(AdmissionRule.CLOSED, leave(), 0))).isEqualTo(Violation.BAD_MEMBERSHIP);
    }

    @Test
    void aRecordThatAnotherSignedOrThatWasMadeForAnotherTransactionIsRefused() {
        Member member = member(MasternodeTier.FREE, TestKeys.signer("victim"));
        Member own = member(MasternodeTier.FREE, masternode);
        OutPoint elsewhere = new OutPoint(Hash.ZERO, 2);

        assertThat(
                        violation(
                                check(
                                        AdmissionRule.FREE,
                                        MembershipRecord.join(member, address(owner), CHAIN, COIN, masternode),
                                        0)))
                .isEqualTo(Violation.BAD_SIGNATURE);
        assertThat(
                        violation(
                                check(
                                        AdmissionRule.FREE,
                                        MembershipRecord.join(own, address(owner), CHAIN, elsewhere, masternode),
                                        0)))
                .isEqualTo(Violation.BAD_SIGNATURE);
        assertThat(violation(check(AdmissionRule.FREE, MembershipRecord.leave(Hash.ZERO, COIN, masternode), 0)))
                .isEqualTo(Violation.BAD_SIGNATURE);
    }

    @Test
    void coinsOfWhoLeavesStandElsewhere() {
        assertThat(violation(check(AdmissionRule.FREE, leave(), TIME))).isEqualTo(Violation.BAD_MEMBERSHIP);
    }

    @Test
    void theOwnerAndNobodyElseSpendsTheCollateral() {
        Transaction join = transaction(owner, COIN, join(MasternodeTier.BRONZE).toScript(), 1_000 * TIME);
        Utxo collateral = Utxo.createdBy(join).getFirst();
        Bytes receiver = Bytes.utf8(address(owner).toString());

        assertThat(
                        rules(AdmissionRule.COLLATERAL)
                                .check(transaction(owner, collateral.outpoint(), receiver, TIME), only(collateral)))
                .isInstanceOf(Valid.class);
        assertThat(
                        violation(
                                rules(AdmissionRule.COLLATERAL)
                                        .check(
                                                transaction(masternode, collateral.outpoint(), receiver, TIME),
                                                only(collateral))))
                .isEqualTo(Violation.NOT_THE_OWNER);
    }

    @Test
    void aKeyThatAnyoneCanSignForDoesNotJoin() {
        SignatureVerifier lenient = (_, _, _) -> true;
        PublicKey neutralPoint = PublicKey.fromHex("01" + "00".repeat(31));
        Member weak = new Member(neutralPoint, MasternodeTier.FREE, address(owner).toString(), "new-0");
        Bytes script = MembershipRecord.join(weak, address(owner), CHAIN, COIN, masternode).toScript();
        MembershipRules rules = new MembershipRules(NetworkType.TESTNET, AdmissionRule.FREE);

        assertThat(rules.areSigned(transaction(owner, COIN, join(MasternodeTier.FREE).toScript(), 0), CHAIN, lenient))
                .isTrue();
        assertThat(rules.areSigned(transaction(owner, COIN, script, 0), CHAIN, lenient)).isFalse();
    }

    @Test
    void collateralBelongsToTheAccountOfItsOwner() {
        Bytes account = Bytes.utf8(address(owner).toString());

        assertThat(OutputOwner.account(join(MasternodeTier.BRONZE).toScript())).isEqualTo(account);
        assertThat(OutputOwner.account(account)).isEqualTo(account);
        assertThat(OutputOwner.account(leave().toScript())).isEqualTo(leave().toScript());
    }

    private MembershipRecord join(MasternodeTier tier) {
        return MembershipRecord.join(member(tier, masternode), address(owner), CHAIN, COIN, masternode);
    }

    private MembershipRecord leave() {
        return MembershipRecord.leave(CHAIN, COIN, masternode);
    }

    private static Member member(MasternodeTier tier, Signer signer) {
        return new Member(signer.publicKey(), tier, address(signer).toString(), "new-0");
    }

    private TransactionVerdict check(AdmissionRule admission, MembershipRecord record, long value) {
        Utxo coin = Utxo.of(COIN, new TxOutput(1_000_000 * TIME, Bytes.utf8(address(owner).toString())));
        return rules(admission).check(transaction(owner, COIN, record.toScript(), value), only(coin));
    }

    private TransactionRules rules(AdmissionRule admission) {
        return new TransactionRules(NetworkType.TESTNET, CHAIN, admission, signatures);
    }

    private static UtxoSource only(Utxo coin) {
        return outpoint -> Optional.of(coin).filter(known -> known.outpoint().equals(outpoint));
    }

    private static Transaction transaction(Signer signer, OutPoint coin, Bytes script, long value) {
        return SpendProof.sign(
                CHAIN,
                new Transaction(
                        1, List.of(new TxInput(coin, Bytes.EMPTY, 0)), List.of(new TxOutput(value, script)), 0, 0),
                signer);
    }

    private static Violation violation(TransactionVerdict verdict) {
        return ((Invalid) verdict).code();
    }

    private static Address address(Signer signer) {
        return Address.of(signer.publicKey(), NetworkType.TESTNET);
    }
}
