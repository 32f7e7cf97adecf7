package io.timecoin.node.certificate.commit;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Builds the bytes that votes and proposals sign (consensus.md, Blocks): a domain tag, the chain ID, height, round,
 * step and hash. The tag and the chain ID prevent replay as another message type or on another network.
 *
 * <p>The signed message is the SHA-256 of these fields, so it is always 32 bytes long.
 */
public final class SignedBytes {
    private static final Bytes PREVOTE_DOMAIN = Bytes.utf8("TIME consensus/1 prevote\n");
    private static final Bytes PRECOMMIT_DOMAIN = Bytes.utf8("TIME consensus/1 precommit\n");
    private static final Bytes PROPOSAL_DOMAIN = Bytes.utf8("TIME consensus/1 proposal\n");

    /** Encodes "no valid round", as −1 does in the Tendermint pseudocode. */
    public static final int NO_ROUND = -1;

    private SignedBytes() {}

    /** Returns the bytes to sign for a vote. Nil is the zero hash. A precommit also covers the UTXO digest. */
    public static Bytes vote(Hash chainId, long height, int round, VoteStep phase, Optional<Hash> block, Hash utxo) {
        return Sha256.hash(
                        switch (phase) {
                            case PREVOTE -> PREVOTE_DOMAIN;
                            case PRECOMMIT -> PRECOMMIT_DOMAIN;
                        },
                        chainId.bytes(),
                        LittleEndian.u64(height),
                        LittleEndian.u32(round),
                        block.orElse(Hash.ZERO).bytes(),
                        utxo.bytes())
                .bytes();
    }

    public static Bytes vote(Hash chainId, Vote vote) {
        return vote(chainId, vote.height(), vote.round(), vote.phase(), vote.block(), vote.utxo());
    }

    /**
     * Returns the bytes to sign for a proposal. They cover the whole block, because the block hash covers only the
     * header and a peer could relay a valid proposal with another body.
     */
    public static Bytes proposal(Hash chainId, long height, int round, Block block, OptionalInt validRound) {
        return Sha256.hash(
                        PROPOSAL_DOMAIN,
                        chainId.bytes(),
                        LittleEndian.u64(height),
                        LittleEndian.u32(round),
                        Bincode.digest(block).bytes(),
                        LittleEndian.u32(validRound.orElse(NO_ROUND)))
                .bytes();
    }

    static Bytes proposal(Hash chainId, Proposal proposal) {
        return proposal(chainId, proposal.height(), proposal.round(), proposal.block(), proposal.validRound());
    }
}
