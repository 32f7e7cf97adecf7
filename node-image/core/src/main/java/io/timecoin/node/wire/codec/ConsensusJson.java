package io.timecoin.node.wire.codec;

import static io.timecoin.node.wire.codec.JsonField.element;
import static io.timecoin.node.wire.codec.JsonField.extra;
import static io.timecoin.node.wire.codec.JsonField.field;
import static io.timecoin.node.wire.codec.JsonNumbers.ROUND;
import static io.timecoin.node.wire.codec.JsonNumbers.U64;
import static io.timecoin.node.wire.codec.JsonStructs.struct;
import static io.timecoin.node.wire.codec.JsonTypes.BOOL;
import static io.timecoin.node.wire.codec.JsonTypes.HASH;
import static io.timecoin.node.wire.codec.JsonTypes.HASH_HEX;
import static io.timecoin.node.wire.codec.JsonTypes.list;
import static io.timecoin.node.wire.codec.JsonTypes.text;
import static io.timecoin.node.wire.codec.JsonVariants.variant;

import io.timecoin.node.chain.Block;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.wire.ConsensusMessage;
import io.timecoin.node.wire.ConsensusMessage.BlockCommit;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import io.timecoin.node.wire.ConsensusMessage.CommitExtension;
import io.timecoin.node.wire.ConsensusMessage.CommitSignature;
import io.timecoin.node.wire.ConsensusMessage.ConsensusQuery;
import io.timecoin.node.wire.ConsensusMessage.ConsensusQueryResponse;
import io.timecoin.node.wire.ConsensusMessage.ProposalExtension;
import io.timecoin.node.wire.ConsensusMessage.VoteExtension;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.VotePhase;
import io.timecoin.node.wire.WireLimits;
import io.timecoin.node.wire.codec.JsonVariants.Variant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Defines the JSON encoding of {@link ConsensusMessage}. */
final class ConsensusJson {
    private static final JsonType<String> MASTERNODE = text(WireLimits.ADDRESS);
    private static final JsonType<Bytes> SIGNATURE = JsonBytes.atMost(WireLimits.LOOSE_SIGNATURE_BYTES);
    private static final JsonType<VotePhase> PHASE = JsonTypes.constant(VotePhase.class, VotePhase::wireName);
    private static final JsonType<OptionalInt> OPTIONAL_ROUND =
            JsonTypes.optional(ROUND).map(ConsensusJson::toInt, ConsensusJson::toInteger);

    private static final JsonType<BlockVote> BLOCK_VOTE =
            struct(
                    ConsensusJson::vote,
                    field("block_hash", HASH, BlockVote::blockHash),
                    field("height", U64, BlockVote::height),
                    field("voter", MASTERNODE, BlockVote::voter),
                    field("signature", SIGNATURE, BlockVote::signature),
                    field("approve", BOOL, BlockVote::approve),
                    extra("round", ROUND, m -> m.extension().map(VoteExtension::round)),
                    extra("phase", PHASE, m -> m.extension().map(VoteExtension::phase)),
                    extra("utxo", HASH_HEX, m -> m.extension().map(VoteExtension::utxo)));

    private static final JsonType<CommitSignature> COMMIT_SIGNATURE =
            struct(
                    CommitSignature::new,
                    element(MASTERNODE, CommitSignature::voter),
                    element(SIGNATURE, CommitSignature::signature));

    static final JsonType<BlockCommit> BLOCK_COMMIT =
            struct(
                    ConsensusJson::commit,
                    field("block_hash", HASH, BlockCommit::blockHash),
                    field("height", U64, BlockCommit::height),
                    field("signatures", list(COMMIT_SIGNATURE, WireLimits.MASTERNODES), BlockCommit::signatures),
                    extra("round", ROUND, m -> m.extension().map(CommitExtension::round)),
                    extra("utxo", HASH_HEX, m -> m.extension().map(CommitExtension::utxo)));

    static final JsonType<BlockProposal> BLOCK_PROPOSAL =
            struct(
                    ConsensusJson::proposal,
                    field("block", ChainJson.BLOCK, BlockProposal::block),
                    field("proposer", MASTERNODE, BlockProposal::proposer),
                    field("signature", SIGNATURE, BlockProposal::signature),
                    field("round", U64, BlockProposal::round),
                    extra("valid_round", OPTIONAL_ROUND, m -> m.extension().map(ProposalExtension::validRound)),
                    extra(
                            "justification",
                            list(BLOCK_VOTE, WireLimits.MASTERNODES),
                            m -> m.extension().map(ProposalExtension::justification)));

    private static final JsonType<ConsensusQuery> QUERY =
            struct(
                    ConsensusQuery::new,
                    field("height", U64, ConsensusQuery::height),
                    field("block_hash", HASH, ConsensusQuery::blockHash));

    private static final JsonType<ConsensusQueryResponse> QUERY_RESPONSE =
            struct(
                    ConsensusQueryResponse::new,
                    field("agrees", BOOL, ConsensusQueryResponse::agrees),
                    field("height", U64, ConsensusQueryResponse::height),
                    field("their_hash", HASH, ConsensusQueryResponse::theirHash));

    static final List<Variant<? extends Message>> KINDS =
            List.of(
                    variant(ConsensusQuery.class, QUERY),
                    variant(ConsensusQueryResponse.class, QUERY_RESPONSE),
                    variant(BlockProposal.class, BLOCK_PROPOSAL),
                    variant(BlockVote.class, BLOCK_VOTE),
                    variant(BlockCommit.class, BLOCK_COMMIT));

    private ConsensusJson() {}

    private static BlockProposal proposal(
            Block block,
            String proposer,
            Bytes signature,
            long round,
            Optional<OptionalInt> validRound,
            Optional<List<BlockVote>> justification) {
        requireAllOrNone(validRound, justification);
        var extension = validRound.map(valid -> new ProposalExtension(valid, justification.orElseThrow()));
        return new BlockProposal(block, proposer, signature, round, extension);
    }

    private static BlockVote vote(
            Hash hash,
            long height,
            String voter,
            Bytes signature,
            boolean approve,
            Optional<Integer> round,
            Optional<VotePhase> phase,
            Optional<Hash> utxo) {
        requireAllOrNone(round, phase, utxo);
        var extension = round.map(r -> new VoteExtension(r, phase.orElseThrow(), utxo.orElseThrow()));
        return new BlockVote(hash, height, voter, signature, approve, extension);
    }

    private static BlockCommit commit(
            Hash hash, long height, List<CommitSignature> signatures, Optional<Integer> round, Optional<Hash> utxo) {
        requireAllOrNone(round, utxo);
        var extension = round.map(r -> new CommitExtension(r, utxo.orElseThrow()));
        return new BlockCommit(hash, height, signatures, extension);
    }

    private static void requireAllOrNone(Optional<?>... fields) {
        long present = Stream.of(fields).filter(Optional::isPresent).count();
        if (present > 0 && present < fields.length) {
            throw new IllegalArgumentException("the extension lacks a field");
        }
    }

    private static OptionalInt toInt(Optional<Integer> value) {
        return value.map(OptionalInt::of).orElseGet(OptionalInt::empty);
    }

    private static Optional<Integer> toInteger(OptionalInt value) {
        return value.isPresent() ? Optional.of(value.getAsInt()) : Optional.empty();
    }
}
