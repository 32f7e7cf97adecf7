package io.timecoin.node.store;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.MembershipProof;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.store.codec.SnapshotFile;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.error.StoreException;
import io.timecoin.node.sync.Checkpoint;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Verifies that a snapshot, from any source, is of this network's chain (decision 15). Its membership changes must lead
 * from the genesis to the voters at its height, and a quorum of those must have signed the block and its UTXO digest.
 * The headers below must link to the genesis or the trusted block, and include the changes, unless those only settle a
 * closed chain.
 */
public final class SnapshotVerifier {
    private final Path file;
    private final ChainVerifier verifier;
    private final ProgressListener progress;
    private final MembershipProof members;
    private final Map<Long, Hash> changes = new TreeMap<>();

    /** Whether no former voter exists that could have signed another history. */
    private boolean hasVotersOfGenesis;

    public SnapshotVerifier(Path file, ChainVerifier verifier, ProgressListener progress) {
        this.progress = progress;
        this.file = file;
        this.verifier = verifier;
        this.hasVotersOfGenesis = verifier.genesis().admission() == AdmissionRule.CLOSED;
        this.members = new MembershipProof(verifier.genesis(), verifier.signatures(), verifier.recoveries());
    }

    /**
     * The verified part of a snapshot that precedes its outputs.
     *
     * @param membership the membership after the block
     * @param changes the heights of the blocks that changed the membership
     */
    public record VerifiedHead(CertifiedBlock block, Membership membership, List<Long> changes) {
        public VerifiedHead {
            changes = List.copyOf(changes);
        }
    }

    /**
     * Reads and verifies everything before the outputs.
     *
     * @param keep receives each block below the head that changed the membership; it counts once this method has
     *     returned
     */
    public VerifiedHead read(SnapshotFile.In in, Consumer<CertifiedBlock> keep) {
        Hash chain = decode(in.readRecord(), Hash::new);
        if (!chain.equals(verifier.genesis().hash())) {
            throw StoreException.foreignSnapshot(file, chain.toHex(), verifier.genesis().hash().toHex());
        }
        CertifiedBlock block = block(in.readRecord(), in.readRecord());
        List<Long> changed = new ArrayList<>();
        for (Bytes image = in.readRecord(); image.length() > 0; image = in.readRecord()) {
            CertifiedBlock change = block(image, in.readRecord());
            if (take(change)) {
                changed.add(change.height());
                keep.accept(change);
            }
            changes.put(change.height(), change.block().hash());
            hasVotersOfGenesis &= BlockTerms.of(change.block()).filter(BlockTerms::settles).isPresent();
        }
        if (take(block)) {
            changed.add(block.height());
        }
        checkHeaders(in, block.block().header());
        return new VerifiedHead(block, members.members(), changed);
    }

    private CertifiedBlock block(Bytes block, Bytes certificate) {
        return new CertifiedBlock(decode(block, Bincode::decodeBlock), decode(certificate, StoreCodec::toCertificate));
    }

    /** Verifies a block, and returns whether it changes the membership. */
    private boolean take(CertifiedBlock block) {
        Membership before = members.members();
        members.take(block)
                .ifPresent(fault -> {
                    throw unproven(block.height(), fault);
                });
        return !members.members().equals(before);
    }

    private void checkHeaders(SnapshotFile.In in, BlockHeader head) {
        verifier.trusted()
                .map(Checkpoint::height)
                .filter(height -> height > head.height())
                .ifPresent(height -> {
                    throw StoreException.endsBelowTrusted(file, head.height(), height);
                });
        BlockHeader above = head;
        checkTrusted(above.height(), head.hash());
        for (Bytes image = in.readRecord(); image.length() > 0; image = in.readRecord()) {
            BlockHeader header = decode(image, Bincode::decodeHeader);
            Hash hash = header.hash();
            if (header.height() != above.height() - 1 || !hash.equals(above.previousHash())) {
                throw unproven(above.height(), "its header does not follow the one below");
            }
            Hash change = changes.remove(header.height());
            if (change != null && !change.equals(hash)) {
                throw unproven(header.height(), "its membership change belongs to another chain");
            }
            checkTrusted(header.height(), hash);
            above = header;
            progress.report(ProgressListener.HEADERS, 1 - (double) header.height() / head.height());
        }
        checkBottom(above);
    }

    private void checkBottom(BlockHeader lowest) {
        if (lowest.height() == 1 && !lowest.previousHash().equals(verifier.genesis().hash())) {
            throw unproven(1, "it does not follow the first block");
        }
        if (!changes.isEmpty() && !hasVotersOfGenesis) {
            throw unproven(lowest.height(), "headers down to the changes are missing");
        }
        verifier.trusted()
                .map(Checkpoint::height)
                .filter(height -> height < lowest.height())
                .ifPresent(height -> {
                    throw StoreException.snapshotAboveTrusted(file, lowest.height(), height);
                });
    }

    private void checkTrusted(long height, Hash hash) {
        Optional<Checkpoint> trusted = verifier.trusted();
        if (trusted.isPresent() && !trusted.get().admits(height, hash)) {
            throw StoreException.untrusted(file, height, hash.toHex(), trusted.get().hash().toHex());
        }
    }

    private <T> T decode(Bytes image, Function<Bytes, T> decoder) {
        try {
            return decoder.apply(image);
        } catch (IllegalArgumentException e) {
            throw StoreException.badSnapshot(file, "a record: " + e.getMessage());
        }
    }

    private StoreException unproven(long height, String why) {
        return StoreException.unprovenSnapshot(file, height, why);
    }
}
