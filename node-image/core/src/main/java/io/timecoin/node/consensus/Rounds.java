package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.HeightContext;
import io.timecoin.node.certificate.commit.MemberMessage;
import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Verified;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.certificate.commit.VoteTarget;
import io.timecoin.node.chain.Block;
import io.timecoin.node.consensus.ConsensusRecord.Lock;
import io.timecoin.node.consensus.ConsensusRecord.ValidBlock;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.step.Step;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Implements the round logic of one height: the variables and rules of Algorithm 1 of arXiv 1807.04938, whose line
 * numbers the comments cite. Received messages are in the tallies and buffers passed to the constructor.
 */
final class Rounds {
    private final HeightContext context;
    private final Optional<OwnMessages> own;
    private final HeightVotes votes;
    private final ProposalBuffer proposals;
    private final KnownBlocks blocks;
    private final Timeouts timeouts;
    private final Predicate<PublicKey> heard;
    private final Supplier<DueBlock> due;
    private final Step<ConsensusEffect> out;
    private final LaggingVoters lagging;
    private final PrevoteGossip gossip;

    private ConsensusStep step = ConsensusStep.IDLE;
    private int round;
    private List<Vote> entry = List.of();
    private Optional<Lock> locked = Optional.empty();
    private Optional<ValidBlock> valid = Optional.empty();
    private final Set<ConsensusTimeout.Kind> armed = EnumSet.noneOf(ConsensusTimeout.Kind.class);

    Rounds(
            HeightContext context,
            Optional<OwnMessages> own,
            HeightVotes votes,
            ProposalBuffer proposals,
            KnownBlocks blocks,
            Timeouts timeouts,
            Predicate<PublicKey> heard,
            Supplier<DueBlock> due,
            Step<ConsensusEffect> out) {
        this.context = context;
        this.own = own;
        this.votes = votes;
        this.proposals = proposals;
        this.blocks = blocks;
        this.timeouts = timeouts;
        this.heard = heard;
        this.due = due;
        this.out = out;
        this.lagging = new LaggingVoters(context.members());
        this.gossip = new PrevoteGossip(context, votes);
    }

    ConsensusStep step() {
        return step;
    }

    int round() {
        return round;
    }

    /** Line 10. */
    void start() {
        enterRound(0, List.of());
    }

    /** Resumes from a stored record and resends the same signed messages (consensus.md, Blocks). */
    void resume(ConsensusRecord record) {
        round = record.round();
        entry = record.entry();
        locked = record.locked();
        valid = record.valid();
        votes.enter(round);
        proposals.enter(round);
        valid.ifPresent(last -> blocks.add(last.block()));
        record.entry().forEach(vote -> votes.add(Verified.trusted(vote)));
        record.votes().forEach(vote -> votes.add(Verified.trusted(vote)));
        for (Proposal proposal : record.proposals()) {
            proposals.add(Verified.trusted(proposal));
            blocks.add(proposal.block());
        }
        step = record.step();
        resend();
        if (step == ConsensusStep.PROPOSE) {
            startProposing();
        }
    }

    ConsensusRecord record() {
        return new ConsensusRecord(
                context.height(),
                round,
                step,
                locked,
                valid,
                entry,
                own.map(OwnMessages::proposals).orElse(List.of()),
                own.map(OwnMessages::votes).orElse(List.of()));
    }

    /** Resends own messages to all peers, and this round's entry votes to lagging voters (consensus.md, Blocks). */
    void resend() {
        own.ifPresent(messages -> {
            messages.inOrder().forEach(this::send);
            // No voter is expected to have voted in this round until the proposal is due.
            if (step != ConsensusStep.PROPOSE) {
                lagging.sendVotes(messages.key(), entry, votes.votersSince(round).keySet()).forEach(out::add);
            }
            gossip.resend(messages.key(), round, valid).forEach(out::add);
        });
    }

    /** Applies the next enabled rule, or returns false. A rule fires "upon" a state, not upon a message. */
    boolean advance() {
        return step != ConsensusStep.IDLE
                && (followLaterRound()
                        || leaveRoundOnNil()
                        || prevote()
                        || precommitBlock()
                        || precommitNil()
                        || adoptEarlierQuorum());
    }

    /** Line 57. Here and below, a timeout of another round or step is stale and does nothing. */
    void proposeTimedOut(int ofRound) {
        if (round == ofRound && step == ConsensusStep.PROPOSE) {
            vote(VoteStep.PREVOTE, VoteTarget.NIL);
        }
    }

    /**
     * Runs line 57 early, which is safe: no guarantee depends on the length of a timeout. It is limited to each
     * leader's first turn, so that a wrong view of which leaders are absent cannot stall a height permanently.
     */
    void leaderAbsent(int ofRound) {
        if (own.isPresent() && ofRound < context.members().size() && hasSilentLeader(ofRound)) {
            proposeTimedOut(ofRound);
        }
    }

    private boolean hasSilentLeader(int ofRound) {
        return !heard.test(context.leader(ofRound)) && !leads(ofRound);
    }

    /**
     * A round that failed because its leader is down says nothing about the network's delay, and doubles no timeout.
     */
    private int doublings(int ofRound) {
        int firstTurn = Math.min(ofRound, context.members().size());
        return ofRound - (int) IntStream.range(0, firstTurn).filter(this::hasSilentLeader).count();
    }

    /** Line 61. */
    void prevoteTimedOut(int ofRound) {
        if (round == ofRound && step == ConsensusStep.PREVOTE) {
            vote(VoteStep.PRECOMMIT, VoteTarget.NIL);
        }
    }

    /** Line 65. */
    void precommitTimedOut(int ofRound) {
        if (round == ofRound && step != ConsensusStep.IDLE) {
            enterRound(round + 1, votes.of(round).all(VoteStep.PRECOMMIT));
        }
    }

    /** Lines 34 and 47: a quorum has voted in this round, without agreeing yet. */
    void armVoteTimeouts() {
        RoundVotes now = votes.of(round);
        if (step == ConsensusStep.PREVOTE && now.count(VoteStep.PREVOTE) >= quorum()) {
            armOnce(ConsensusTimeout.Kind.PREVOTE);
        }
        if (step != ConsensusStep.IDLE && now.count(VoteStep.PRECOMMIT) >= quorum()) {
            armOnce(ConsensusTimeout.Kind.PRECOMMIT);
        }
    }

    private void send(MemberMessage message) {
        out.add(new ConsensusEffect.Broadcast(message));
    }

    /** Arms a timer that delivers {@link ConsensusEvent.TimeoutFired}. */
    void arm(ConsensusTimeout.Kind kind, int ofRound) {
        out.add(
                new ConsensusEffect.Arm(
                        new ConsensusTimeout(context.height(), ofRound, kind), timeouts.of(kind, doublings(ofRound))));
    }

    private void armOnce(ConsensusTimeout.Kind kind) {
        if (armed.add(kind)) {
            arm(kind, round);
        }
    }

    /** Line 55: at least one honest voter is in a later round. */
    private boolean followLaterRound() {
        int witnesses = context.members().honestWitness();
        OptionalInt later = votes.laterRoundOf(witnesses);
        later.ifPresent(
                target -> enterRound(target, votes.votersSince(target).values().stream().limit(witnesses).toList()));
        return later.isPresent();
    }

    /**
     * A quorum has precommitted nil, so the round cannot decide (consensus.md, Blocks). The price of not waiting for
     * line 65: a faulty voter that locks one node just before its timeout fails the next round too, since the others
     * learn it late.
     */
    private boolean leaveRoundOnNil() {
        RoundVotes now = votes.of(round);
        if (now.count(VoteStep.PRECOMMIT, VoteTarget.NIL) < quorum()) {
            return false;
        }
        enterRound(round + 1, now.all(VoteStep.PRECOMMIT, VoteTarget.NIL));
        return true;
    }

    /** Line 11. */
    private void enterRound(int next, List<Vote> because) {
        round = next;
        step = ConsensusStep.PROPOSE;
        entry = because.stream().limit(quorum()).toList();
        armed.clear();
        votes.enter(round);
        proposals.enter(round);
        SortedSet<Hash> needed = new TreeSet<>();
        proposals.all().forEach(proposal -> needed.add(proposal.block().hash()));
        valid.ifPresent(last -> needed.add(last.block().hash()));
        blocks.retain(needed);
        startProposing();
    }

    /** Lines 14 to 21. The leader waits with a timeout too: a block that cannot be built must not stop the round. */
    private void startProposing() {
        arm(ConsensusTimeout.Kind.PROPOSE, round);
        if (mayPropose()) {
            valid.ifPresentOrElse(
                    last -> propose(last.block(), OptionalInt.of(last.round()), last.proof()),
                    () -> out.add(new ConsensusEffect.BuildBlock(round)));
        }
    }

    private boolean mayPropose() {
        return step == ConsensusStep.PROPOSE
                && leads(round)
                && own.filter(messages -> messages.hasProposed(round)).isEmpty();
    }

    private boolean leads(int ofRound) {
        return own.filter(messages -> messages.key().equals(context.leader(ofRound))).isPresent();
    }

    /** Line 18. A block that is built after its round has ended is ignored; another may be requested later. */
    void built(Block block) {
        if (mayPropose()) {
            propose(block, OptionalInt.empty(), List.of());
        }
    }

    private void propose(Block block, OptionalInt validRound, List<Vote> justification) {
        own.ifPresent(messages -> {
            Proposal proposal = messages.propose(round, block, validRound, justification);
            proposals.add(Verified.trusted(proposal));
            blocks.add(block);
            send(proposal);
        });
    }

    /** Lines 22 and 28. */
    private boolean prevote() {
        Optional<Proposal> proposal = proposals.of(round);
        if (step != ConsensusStep.PROPOSE || proposal.isEmpty()) {
            return false;
        }
        Hash block = proposal.get().block().hash();
        if (!mayPrevote(block, proposal.get().validRound())) {
            vote(VoteStep.PREVOTE, VoteTarget.NIL);
            return true;
        }
        if (!isOnTime(proposal.get())) {
            return false;
        }
        blocks.check(block).ifPresent(out::add);
        Optional<Validity> validity = blocks.validity(block);
        validity.ifPresent(known -> vote(VoteStep.PREVOTE, choice(proposal.get(), known)));
        return validity.isPresent();
    }

    /**
     * Whether the node is unlocked or locked on this block (line 23), or a quorum prevoted for the block in the round
     * of the lock or later (line 29).
     */
    private boolean mayPrevote(Hash block, OptionalInt validRound) {
        return locked.map(lock ->
                        lock.block().equals(block) || (validRound.isPresent() && lock.round() <= validRound.getAsInt()))
                .orElse(true);
    }

    /**
     * Whether the block is of the kind that is due by this node's clock, or by that of an honest voter that has
     * prevoted for it. Otherwise the node waits for either, and its timeout prevotes nil: clocks differ a little around
     * each slot.
     */
    private boolean isOnTime(Proposal proposal) {
        VoteTarget block = VoteTarget.prevote(proposal.block().hash());
        DueBlock now = due.get();
        return now.kindOf(proposal.block().header()) == now.kind()
                || proposal.validRound().isPresent()
                || votes.of(round).count(VoteStep.PREVOTE, block) >= now.witnesses(context.members());
    }

    private static VoteTarget choice(Proposal proposal, Validity validity) {
        VoteTarget block = VoteTarget.prevote(proposal.block().hash());
        return switch (validity) {
            case Validity.Valid _ -> block;
            case Validity.Opposed _ -> proposal.validRound().isPresent() ? block : VoteTarget.NIL;
            case Validity.Invalid _ -> VoteTarget.NIL;
        };
    }

    /** Line 36: a quorum prevotes a valid block in this round, seen for the first time. */
    private boolean precommitBlock() {
        Optional<Hash> agreed = votes.of(round).agreed(VoteStep.PREVOTE, quorum()).flatMap(VoteTarget::block);
        boolean seen = valid.filter(last -> last.round() == round).isPresent();
        if (agreed.isEmpty() || seen) {
            return false;
        }
        Hash hash = agreed.get();
        List<Vote> proof = votes.of(round).all(VoteStep.PREVOTE, VoteTarget.prevote(hash));
        Optional<KnownBlocks.Checked> block = obtain(hash, proof.stream().map(Vote::voter).toList());
        if (block.isEmpty() || step == ConsensusStep.PROPOSE) {
            return false;
        }
        KnownBlocks.Checked checked = block.get();
        valid = Optional.of(new ValidBlock(round, checked.block(), proof)); // lines 42 and 43
        if (step == ConsensusStep.PREVOTE) { // lines 37 to 41
            locked = Optional.of(new Lock(round, hash));
            vote(VoteStep.PRECOMMIT, new VoteTarget(agreed, checked.utxo()));
        }
        return true;
    }

    /**
     * Lines 42 and 43 for a quorum that the next leader sees only after its round ({@link PrevoteGossip}). This is
     * safe: the valid block chooses what is proposed, and changes no lock.
     */
    private boolean adoptEarlierQuorum() {
        Optional<List<Vote>> proof = votes.lastPrevoteQuorum(valid.map(last -> last.round() + 1).orElse(0), quorum());
        if (proof.isEmpty() || !leads(round + 1)) {
            return false;
        }
        Vote prevote = proof.get().getFirst();
        Optional<ValidBlock> adopted =
                obtain(prevote.block().orElseThrow(), gossip.sources(prevote.round()))
                        .map(checked -> new ValidBlock(prevote.round(), checked.block(), proof.get()));
        valid = adopted.or(() -> valid);
        return adopted.isPresent();
    }

    /** Line 44. */
    private boolean precommitNil() {
        boolean nil =
                step == ConsensusStep.PREVOTE && votes.of(round).count(VoteStep.PREVOTE, VoteTarget.NIL) >= quorum();
        if (nil) {
            vote(VoteStep.PRECOMMIT, VoteTarget.NIL);
        }
        return nil;
    }

    /** Returns a block that a quorum voted for once it is present and valid; until then, fetches or validates it. */
    Optional<KnownBlocks.Checked> obtain(Hash hash, List<PublicKey> voters) {
        blocks.obtain(hash, voters).ifPresent(out::add);
        return blocks.checked(hash);
    }

    private void vote(VoteStep phase, VoteTarget choice) {
        step =
                switch (phase) {
                    case PREVOTE -> ConsensusStep.PREVOTE;
                    case PRECOMMIT -> ConsensusStep.PRECOMMIT;
                };
        own.ifPresent(messages -> {
            Vote vote = messages.vote(round, phase, choice);
            votes.add(Verified.trusted(vote)).map(ConsensusEffect.FoundEvidence::new).ifPresent(out::add);
            send(vote);
        });
    }

    private int quorum() {
        return context.members().quorum();
    }
}
