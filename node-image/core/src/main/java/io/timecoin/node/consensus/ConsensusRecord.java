package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.chain.Block;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.util.List;
import java.util.Optional;

/**
 * The state that a node needs to resume a height after a crash without double-signing (consensus.md, Blocks). It is
 * synced before the messages in it are sent.
 *
 * @param locked Tendermint's lockedRound and lockedValue
 * @param valid Tendermint's validRound and validValue
 * @param entry the votes that moved the node into this round; they are resent with its own messages
 * @param proposals this node's proposals of the last two rounds
 * @param votes this node's votes of the last two rounds
 */
public record ConsensusRecord(
        long height,
        int round,
        ConsensusStep step,
        Optional<Lock> locked,
        Optional<ValidBlock> valid,
        List<Vote> entry,
        List<Proposal> proposals,
        List<Vote> votes) {
    public ConsensusRecord {
        entry = List.copyOf(entry);
        proposals = List.copyOf(proposals);
        votes = List.copyOf(votes);
    }

    /** Returns the highest block that the key knew to be committed when it wrote this record. */
    public long committedHeight() {
        return step == ConsensusStep.COMMIT ? height : height - 1;
    }

    /** Returns the record of a key that has signed nothing above this committed height. */
    public static ConsensusRecord committed(long height) {
        return new ConsensusRecord(
                height, 0, ConsensusStep.COMMIT, Optional.empty(), Optional.empty(), List.of(), List.of(), List.of());
    }

    /** The block that this node precommitted last. */
    public record Lock(int round, Hash block) {}

    /**
     * The block for which a quorum prevoted last, as far as this node knows.
     *
     * @param proof those prevotes
     */
    public record ValidBlock(int round, Block block, List<Vote> proof) {
        public ValidBlock {
            proof = List.copyOf(proof);
        }
    }

    /** The result of reading a stored record. */
    public sealed interface ReadResult {
        record Restored(ConsensusRecord record) implements ReadResult {}

        /** The bytes are not what was written. Such a record is never discarded silently (consensus.md, Faults). */
        record Corrupt(String sentence) implements ReadResult {}
    }

    /** Returns the stored form. */
    public Bytes toBytes() {
        return ConsensusRecordCodec.write(this);
    }

    /** Reads the stored form; never throws. */
    public static ReadResult fromBytes(Bytes bytes) {
        return ConsensusRecordCodec.read(bytes);
    }
}
