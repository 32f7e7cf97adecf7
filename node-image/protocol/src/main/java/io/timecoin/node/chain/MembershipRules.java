package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.MembershipRecord;
import java.util.Optional;

/**
 * The rules of outputs by which masternodes join and leave. Whether a valid one has an effect is decided when it stands
 * in a block: a certified transaction is always valid to include (consensus.md, Finality).
 */
record MembershipRules(NetworkType network, AdmissionRule admission) {
    /** What is wrong with an output, or nothing; nothing also where it is no such record. */
    Optional<String> faultOf(TxOutput output) {
        Optional<MembershipRecord> record = MembershipRecord.parse(output.scriptPubkey(), network);
        return record.isPresent() ? faultOf(record.get(), output.value()) : Optional.empty();
    }

    /** Whether each record of the transaction is signed by the masternode that it is about. */
    boolean areSigned(Transaction transaction, Hash chainId, SignatureVerifier verifier) {
        for (TxOutput output : transaction.outputs()) {
            Optional<MembershipRecord> parsed =
                    MembershipRecord.parse(output.scriptPubkey(), network);
            if (parsed.isPresent() && !isSigned(parsed.get(), transaction, chainId, verifier)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSigned(
            MembershipRecord record,
            Transaction transaction,
            Hash chainId,
            SignatureVerifier verifier) {
        Bytes signed = record.signedBytes(chainId, transaction.spends().getFirst());
        return verifier.isTrustworthy(record.key())
                && verifier.verify(record.key(), signed, record.proof());
    }

    private Optional<String> faultOf(MembershipRecord record, long value) {
        if (admission == AdmissionRule.CLOSED) {
            return Optional.of("the masternodes of this network never change");
        }
        return switch (record) {
            case MembershipRecord.Join join -> faultOf(join.member().tier(), value);
            case MembershipRecord.Leave _ ->
                    value == 0
                            ? Optional.empty()
                            : Optional.of("an output that says who leaves carries no coins");
        };
    }

    private Optional<String> faultOf(MasternodeTier tier, long value) {
        if (!admission.admits(tier)) {
            return Optional.of("this network admits no masternodes of the tier " + tier.wireName());
        }
        return value >= 0 && value >= tier.collateral()
                ? Optional.empty()
                : Optional.of(
                        "the tier %s needs %d TIME as collateral, and the output holds %d units"
                                .formatted(tier.wireName(), tier.collateralTime(), value));
    }
}
