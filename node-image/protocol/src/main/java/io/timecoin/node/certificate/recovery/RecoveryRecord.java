package io.timecoin.node.certificate.recovery;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.SignatureVerifier;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The statements of all survivors. They determine how the chain continues; see {@link #plan}. */
public final class RecoveryRecord {
    /** Longest binary form: a full mempool and a full block, with the numbers by which 100 survivors name them. */
    public static final int MAX_BYTES = 128 << 20;

    /** Earlier records that verifying one may take. Each stands for a survivor that was lost, or a withdrawn statement. */
    static final int MAX_ENCLOSED = 100;

    private final List<SignedStatement> statements;
    private final int enclosed;

    /** Every statement may enclose the same earlier record, so comparing them part by part would take exponential time. */
    private Optional<Hash> digest = Optional.empty();

    /** @throws IllegalArgumentException if they enclose too many earlier records */
    public RecoveryRecord(List<SignedStatement> statements) {
        this.statements =
                statements.stream()
                        .sorted(Comparator.comparing(signed -> signed.statement().author()))
                        .toList();
        this.enclosed =
                statements.stream()
                        .flatMap(signed -> signed.statement().signedRecord().stream())
                        .distinct()
                        .mapToInt(earlier -> 1 + earlier.enclosed)
                        .sum();
        if (enclosed > MAX_ENCLOSED) {
            throw new IllegalArgumentException(
                    "a record encloses at most " + MAX_ENCLOSED + " earlier ones");
        }
    }

    /** Sorted by author. */
    public List<SignedStatement> statements() {
        return statements;
    }

    /**
     * Verifies the statements and derives what they lead to.
     *
     * @throws RecoveryRefused if a signature is invalid or the statements do not fit together
     */
    public RecoveryPlan plan(Genesis genesis, SignatureVerifier signatures) {
        List<Statement> unsigned = statements.stream().map(SignedStatement::statement).toList();
        // First, so that thousands of copies of a statement cost no signature check.
        RecoveryPlanner.requireOneFromEachAuthor(unsigned);
        Hash chainId = genesis.hash();
        for (SignedStatement signed : statements) {
            if (!signed.holds(chainId, signatures)) {
                throw new RecoveryRefused(
                        "the statement of %s is damaged or belongs to another chain"
                                .formatted(NodeId.of(signed.statement().author())));
            }
        }
        return RecoveryPlan.of(genesis, unsigned, signatures);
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

    @Override
    public boolean equals(Object other) {
        return other instanceof RecoveryRecord that && digest().equals(that.digest());
    }

    @Override
    public int hashCode() {
        return digest().hashCode();
    }

    private Hash digest() {
        Hash known = digest.orElseGet(() -> Sha256.hash(toBytes()));
        digest = Optional.of(known);
        return known;
    }
}
