package io.timecoin.node.consensus;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockRules;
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

    /** Whether each body here fails to match its header. It is hashed once at most, however many voters send a copy. */
    private final SortedMap<Hash, Boolean> forged = new TreeMap<>();

    /** Adds a block. A body with the same hash stays, unless it is forged and this one is genuine. */
    void add(Block block) {
        Hash hash = block.hash();
        wanted.remove(hash);
        if (replacesForgedBody(block)) {
            remove(hash);
        }
        blocks.putIfAbsent(hash, block);
    }

    /**
     * Adds a block from any peer if it was requested, or replaces a forged body with it. If it proves invalid, it is
     * requested again only later.
     */
    void supply(Block block) {
        if (wanted.contains(block.hash()) || blocks.containsKey(block.hash())) {
            add(block);
        }
    }

    /** The hash covers only the header, so a faulty voter can send it with other payments. */
    private boolean replacesForgedBody(Block block) {
        Hash hash = block.hash();
        return checked(hash).isEmpty()
                && find(hash).filter(this::isForged).isPresent()
                && BlockRules.faultOfBody(block).isEmpty();
    }

    private boolean isForged(Block held) {
        return forged.computeIfAbsent(held.hash(), _ -> BlockRules.faultOfBody(held).isPresent());
    }

    /** A verdict counts only if it was requested, and is about the body that is here. */
    void setValidity(Block block, Validity validity) {
        if (block.equals(blocks.get(block.hash())) && checking.remove(block.hash())) {
            validities.put(block.hash(), validity);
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
                .flatMap(block -> validity(hash).flatMap(KnownBlocks::utxo).map(utxo -> new Checked(block, utxo)));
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
        return asked.add(hash) ? Optional.of(new ConsensusEffect.RequestBlock(hash, voters)) : Optional.empty();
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
        forged.keySet().retainAll(hashes);
        wanted.clear();
    }

    private void remove(Hash hash) {
        blocks.remove(hash);
        validities.remove(hash);
        checking.remove(hash);
        forged.remove(hash);
    }

    /**
     * A block that was found valid.
     *
     * @param utxo the digest of the UTXO accumulator after the block
     */
    record Checked(Block block, Hash utxo) {}
}
