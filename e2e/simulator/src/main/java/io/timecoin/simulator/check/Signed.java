package io.timecoin.simulator.check;

import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Verification;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.consensus.ConsensusStep;
import io.timecoin.node.consensus.ConsensusWire;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import io.timecoin.node.wire.ExtensionMessage.CompactProposal;
import io.timecoin.node.wire.Message;
import io.timecoin.simulator.history.KeyHistory.Position;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A proposal or vote, as far as its signer is judged by it.
 *
 * @param block empty for nil
 * @param utxo zero except in a precommit for a block
 */
record Signed(Position position, Optional<Hash> block, Hash utxo, Signature signature) {
    private static final Comparator<Signed> IN_ORDER =
            Comparator.comparingInt((Signed signed) -> signed.position().round())
                    .thenComparing(signed -> signed.position().step());

    /** Returns the node's own messages in a record, in the order in which it signed them. */
    static List<Signed> in(ConsensusRecord record) {
        return Stream.concat(record.proposals().stream().map(Signed::of), record.votes().stream().map(Signed::of))
                .sorted(IN_ORDER)
                .toList();
    }

    /** Returns the message if it is a proposal or vote of this key. */
    static Optional<Signed> by(PublicKey key, Message message) {
        return switch (message) {
            case CompactProposal compact -> by(key, compact.outline());
            case BlockProposal proposal
                    when proposal.proposer().equals(key.toHex())
                            && ConsensusWire.parse(proposal) instanceof Verification.Ok<Proposal>(Proposal parsed) ->
                    Optional.of(of(parsed));
            case BlockVote vote
                    when vote.voter().equals(key.toHex())
                            && ConsensusWire.parse(vote) instanceof Verification.Ok<Vote>(Vote parsed) ->
                    Optional.of(of(parsed));
            case Message _ -> Optional.empty();
        };
    }

    private static Signed of(Proposal proposal) {
        return new Signed(
                new Position(proposal.height(), proposal.round(), ConsensusStep.PROPOSE),
                Optional.of(proposal.block().hash()),
                Hash.ZERO,
                proposal.signature());
    }

    private static Signed of(Vote vote) {
        ConsensusStep step =
                switch (vote.phase()) {
                    case PREVOTE -> ConsensusStep.PREVOTE;
                    case PRECOMMIT -> ConsensusStep.PRECOMMIT;
                };
        return new Signed(new Position(vote.height(), vote.round(), step), vote.block(), vote.utxo(), vote.signature());
    }
}
