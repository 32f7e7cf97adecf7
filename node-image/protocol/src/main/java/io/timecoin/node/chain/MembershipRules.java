package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.MembershipRecord;
import java.util.Optional;

/**
 * Validates outputs that register or deregister masternodes. Whether a valid one takes effect is decided only when it
 * is in a block, so that a certified transaction can always be included (finality.md).
 */
record MembershipRules(NetworkType network, AdmissionRule admission) {
    /** Returns why an output's membership record is invalid, or empty if it is valid or there is none. */
    Optional<String> faultOf(TxOutput output) {
        Optional<MembershipRecord> record = MembershipRecord.parse(output.scriptPubkey(), network);
        return record.isPresent() ? faultOf(record.get(), output.value()) : Optional.empty();
    }

    /** Whether every membership record in the transaction is signed by its masternode. */
    boolean areSigned(Transaction transaction, Hash chainId, SignatureVerifier verifier) {
        for (TxOutput output : transaction.outputs()) {
            Optional<MembershipRecord> parsed = MembershipRecord.parse(output.scriptPubkey(), network);
            if (parsed.isPresent() && !isSigned(parsed.get(), transaction, chainId, verifier)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSigned(
            MembershipRecord record, Transaction transaction, Hash chainId, SignatureVerifier verifier) {
        Bytes signed = record.signedBytes(chainId, transaction.spends().getFirst());
        return verifier.isTrustworthy(record.key()) && verifier.verify(record.key(), signed, record.proof());
    }

    private Optional<String> faultOf(MembershipRecord record, long value) {
        if (admission == AdmissionRule.CLOSED) {
            return Optional.of("the masternodes of this network never change");
        }
        return switch (record) {
            case MembershipRecord.Join join -> faultOf(join.member().tier(), value);
            case MembershipRecord.Leave _ ->
                    value == 0 ? Optional.empty() : Optional.of("a deregistration output must have value 0");
        };
    }

    private Optional<String> faultOf(MasternodeTier tier, long value) {
        if (!admission.admits(tier, network)) {
            return Optional.of("this network admits no masternodes of the tier " + tier.wireName());
        }
        return value >= tier.collateral()
                ? Optional.empty()
                : Optional.of(
                        "the tier %s needs %d TIME as collateral, and the output holds %d units"
                                .formatted(tier.wireName(), tier.collateralTime(), value));
    }
}
