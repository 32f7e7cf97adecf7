package io.timecoin.node.consensus;

import io.timecoin.node.chain.Block;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Holds the candidate blocks of a height, their validation results, and the requests for missing blocks. */
final class KnownBlocks {
    private final SortedMap<Hash, Block> blocks = new TreeMap<>();
    private final SortedMap<Hash, Validity> validities = new TreeMap<>();
    private final SortedSet<Hash> checking = new TreeSet<>();
    private final SortedSet<Hash> wanted = new TreeSet<>();
    private final SortedSet<Hash> asked = new TreeSet<>();

    /** Adds the block of a proposal. */
    void add(Block block) {
        blocks.putIfAbsent(block.hash(), block);
    }

    /** Adds a block from any peer if it was requested. If it proves invalid, it is requested again only later. */
    void supply(Block block) {
        if (wanted.remove(block.hash())) {
            blocks.put(block.hash(), block);
        }
    }

    void setValidity(Hash block, Validity validity) {
        if (checking.remove(block)) {
            validities.put(block, validity);
        }
    }

    Optional<Block> find(Hash hash) {
        return Optional.ofNullable(blocks.get(hash));
    }

    Optional<Validity> validity(Hash hash) {
        return Optional.ofNullable(validities.get(hash));
    }

    /** Returns the block if it is present and was found valid. */
    Optional<Checked> checked(Hash hash) {
        return find(hash)
                .flatMap(block ->
                        validity(hash)
                                .flatMap(KnownBlocks::utxo)
                                .map(utxo -> new Checked(block, utxo)));
    }

    private static Optional<Hash> utxo(Validity validity) {
        return switch (validity) {
            case Validity.Valid(Hash utxo) -> Optional.of(utxo);
            case Validity.Opposed(Hash utxo) -> Optional.of(utxo);
            case Validity.Invalid _ -> Optional.empty();
        };
    }

    /** Returns the effect that validates the block, unless it is missing or its validation was already requested. */
    Optional<ConsensusEffect> check(Hash hash) {
        return find(hash)
                .filter(block -> !validities.containsKey(hash) && checking.add(hash))
                .map(ConsensusEffect.CheckBlock::new);
    }

    /**
     * Returns the effect that fetches or validates a block that a quorum voted for; a fetch is not repeated until
     * {@link #resetRequests}. If the local body is invalid, the quorum has seen another body with the same header.
     */
    Optional<ConsensusEffect> obtain(Hash hash, List<PublicKey> voters) {
        if (validity(hash).filter(Validity.Invalid.class::isInstance).isPresent()) {
            remove(hash);
        }
        if (blocks.containsKey(hash)) {
            return check(hash);
        }
        wanted.add(hash);
        return asked.add(hash)
                ? Optional.of(new ConsensusEffect.RequestBlock(hash, voters))
                : Optional.empty();
    }

    /** Allows missing blocks to be requested again. */
    void resetRequests() {
        asked.clear();
    }

    /** Drops all other blocks, so that memory does not grow with the number of rounds. */
    void retain(Set<Hash> hashes) {
        blocks.keySet().retainAll(hashes);
        validities.keySet().retainAll(hashes);
        checking.retainAll(hashes);
        wanted.clear();
    }

    private void remove(Hash hash) {
        blocks.remove(hash);
        validities.remove(hash);
    }

    /**
     * A block that was found valid.
     *
     * @param utxo the digest of the UTXO accumulator after the block
     */
    record Checked(Block block, Hash utxo) {}
}
