package io.timecoin.node.core.consensus;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Motion;
import io.timecoin.node.status.NodeStatus;
import java.time.Instant;
import java.util.stream.LongStream;

/** Reads from the last {@link NodeStatus.Chain#RECENT} blocks whether a key may be voting at the head. */
record RecentVotes(LocalChain chain, PublicKey key) {
    /** Whether the key has signed one of those blocks. */
    boolean hasSigned() {
        return chain.recentCertificates().stream().anyMatch(this::isSignerOf);
    }

    /** Whether the store has all those blocks, which it lacks after a snapshot import. */
    boolean areAllKnown() {
        return chain.recentCertificates().size() > Math.min(chain.height(), NodeStatus.Chain.RECENT - 1);
    }

    /** Whether those blocks may span only seconds, which a voter can miss without ever having left. */
    boolean includeExtraBlocks() {
        // Without an extra block, each of them has a slot of its own.
        long first = Math.max(0, chain.height() - NodeStatus.Chain.RECENT);
        Instant head = chain.head().time();
        return chain.hasExtraBlocks()
                && chain.block(first)
                        .map(oldest -> Instant.ofEpochSecond(oldest.block().header().timestamp()))
                        .filter(oldest ->
                                chain.schedule().slotNumber(head) - chain.schedule().slotNumber(oldest)
                                        == chain.height() - first)
                        .isEmpty();
    }

    /**
     * Whether the key got its seat in one of those blocks, or the genesis or a rewind is among them. It may then have
     * voted, although no certificate shows it.
     */
    boolean wasSeated() {
        long first = chain.height() - NodeStatus.Chain.RECENT + 1;
        if (chain.membership().branch().height() >= first) {
            return true;
        }
        // Each block begins at most one set, so the retained ones reach back far enough.
        boolean isNew = chain.membership().earlier().stream().anyMatch(voters -> !voters.contains(key));
        return isNew && LongStream.rangeClosed(first, chain.height()).anyMatch(this::mayHaveSeated);
    }

    /** Before rule set 3, no block says whom it seats. Pruning keeps the blocks that do. */
    private boolean mayHaveSeated(long height) {
        return chain.block(height)
                .flatMap(found -> BlockTerms.of(found.block()))
                .filter(terms ->
                        !terms.rules().hasSeats()
                                || terms.motion().filter(new Motion(Motion.Kind.SEAT, key)::equals).isPresent())
                .isPresent();
    }

    /** A loop, because a syncing node asks this about every recent certificate after each block. */
    boolean isSignerOf(CommitCertificate certificate) {
        for (CommitSignature signature : certificate.signatures()) {
            if (signature.voter().equals(key)) {
                return true;
            }
        }
        return false;
    }
}
