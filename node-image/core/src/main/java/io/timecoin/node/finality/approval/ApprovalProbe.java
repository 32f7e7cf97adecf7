package io.timecoin.node.finality.approval;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.chain.TransactionVerdict;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signer;
import java.util.List;
import java.util.Optional;

/**
 * Lets a voter prove that it can approve payments while nobody is paying, which the operator checks after an upgrade
 * (finality.md, The approval probe).
 *
 * <p>The node validates a dummy payment of a coin that does not exist. It then signs an approval of the fixed ID {@link
 * #TXID}, which its peers verify like any other. Nothing is locked or stored, and the dummy payment never leaves the
 * node.
 */
public final class ApprovalProbe {

    /** Represents the probe in an approval batch. No transaction has this hash. */
    public static final Hash TXID = Sha256.hash(Bytes.utf8("TIME approval probe/1\n"));

    /** Value of the synthetic coin, in units of 10^-8 TIME; half is the fee, which satisfies every rule set. */
    private static final long VALUE = 100_000_000;

    private final TransactionRules rules;
    private final Optional<Signer> own;
    private boolean isRequested;

    public ApprovalProbe(TransactionRules rules, Optional<Signer> own) {
        this.rules = rules;
        this.own = own;
    }

    /** Requests a probe. Requests before the next {@link #run} are coalesced. */
    public void request() {
        isRequested = true;
    }

    /** Validates the payment if a probe was requested, and returns whether to approve {@link #TXID}. */
    public boolean run(RuleSet inForce) {
        boolean isDue = isRequested;
        isRequested = false;
        return isDue && own.filter(signer -> isValid(signer, inForce)).isPresent();
    }

    private boolean isValid(Signer signer, RuleSet inForce) {
        Bytes script = Bytes.utf8(Address.of(signer.publicKey(), rules.network()).toString());
        OutPoint outpoint = new OutPoint(TXID, 0);
        Utxo coin = Utxo.of(outpoint, new TxOutput(VALUE, script));
        Transaction unsigned =
                new Transaction(
                        TransactionRules.VERSION,
                        List.of(new TxInput(outpoint, Bytes.EMPTY, 0)),
                        List.of(new TxOutput(VALUE / 2, script)),
                        0,
                        0);
        Transaction payment = SpendProof.sign(rules.chainId(), unsigned, signer);
        return rules.under(inForce).check(payment, _ -> Optional.of(coin)) instanceof TransactionVerdict.Valid;
    }
}
