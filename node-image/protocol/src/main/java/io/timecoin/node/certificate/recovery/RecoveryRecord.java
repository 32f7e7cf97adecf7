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

/**
 * The signed {@link Statement}s of all voters that survive the loss of a quorum. Every node derives the same blocks
 * from them to continue the chain; see {@link #plan}.
 */
public final class RecoveryRecord {
    /** Maximum serialized size: a full mempool and a full block, plus back-references from 100 survivors. */
    public static final int MAX_BYTES = 128 << 20;

    /** Maximum number of nested earlier records. Each results from a lost survivor or a withdrawn statement. */
    static final int MAX_ENCLOSED = 100;

    private final List<SignedStatement> statements;
    private final int enclosed;

    /** Cached for equals: all statements may enclose the same record, so a deep comparison takes exponential time. */
    private Optional<Hash> digest = Optional.empty();

    /**
     * @throws IllegalArgumentException if they enclose too many earlier records
     */
    public RecoveryRecord(List<SignedStatement> statements) {
        this.statements =
                statements.stream().sorted(Comparator.comparing(signed -> signed.statement().author())).toList();
        this.enclosed =
                statements.stream()
                        .flatMap(signed -> signed.statement().signedRecord().stream())
                        .distinct()
                        .mapToInt(earlier -> 1 + earlier.enclosed)
                        .sum();
        if (enclosed > MAX_ENCLOSED) {
            throw new IllegalArgumentException("a record encloses at most " + MAX_ENCLOSED + " earlier ones");
        }
    }

    /** Sorted by author. */
    public List<SignedStatement> statements() {
        return statements;
    }

    /**
     * Verifies the statements and derives the recovery plan.
     *
     * @throws RecoveryRefused if a signature is invalid or the statements are inconsistent
     */
    public RecoveryPlan plan(Genesis genesis, SignatureVerifier signatures) {
        List<Statement> unsigned = statements.stream().map(SignedStatement::statement).toList();
        // Checked first, so that thousands of copies of a statement cost no signature checks.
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

    /** Serializes the record with the encoding of protocol.md, Types. */
    public Bytes toBytes() {
        return StatementCodec.write(out -> out.record(this));
    }

    /**
     * Deserializes the output of {@link #toBytes}.
     *
     * @throws IllegalArgumentException if the input is malformed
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
