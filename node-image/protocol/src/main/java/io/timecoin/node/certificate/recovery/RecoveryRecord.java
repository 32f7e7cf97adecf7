package io.timecoin.node.certificate.recovery;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.SignatureVerifier;
import java.util.Comparator;
import java.util.List;

/**
 * The statements of all survivors. They determine how the chain continues; see {@link #plan}.
 *
 * @param statements sorted by author
 */
public record RecoveryRecord(List<SignedStatement> statements) {

    /** Longest binary form: a full mempool and a full block, with the numbers by which 100 survivors name them. */
    public static final int MAX_BYTES = 128 << 20;

    public RecoveryRecord {
        statements =
                statements.stream()
                        .sorted(Comparator.comparing(signed -> signed.statement().author()))
                        .toList();
    }

    /**
     * Verifies the statements and derives what they lead to.
     *
     * @throws RecoveryRefused if a signature is invalid or the statements do not fit together
     */
    public RecoveryPlan plan(Genesis genesis, SignatureVerifier signatures) {
        Hash chainId = genesis.hash();
        for (SignedStatement signed : statements) {
            if (!signed.holds(chainId, signatures)) {
                throw new RecoveryRefused(
                        "the statement of %s is damaged or belongs to another chain"
                                .formatted(NodeId.of(signed.statement().author())));
            }
        }
        return RecoveryPlan.of(
                genesis, statements.stream().map(SignedStatement::statement).toList(), signatures);
    }

    /** The binary form, in the manner of protocol.md, Types. */
    public Bytes toBytes() {
        return StatementCodec.write(out -> out.record(this));
    }

    /**
     * Reads what {@link #toBytes} wrote.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static RecoveryRecord fromBytes(Bytes image) {
        return StatementCodec.read(image, StatementCodec.Reader::record);
    }
}
