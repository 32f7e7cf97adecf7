package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.certificate.commit.HeightContext;
import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Verified;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockKind;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Runs Tendermint for one height: Algorithm 1 of arXiv 1807.04938, with the choices of consensus.md, Blocks.
 *
 * <p>It has no clock and does no I/O: {@link #step} takes an event and returns the effects to perform, in order. It is
 * not thread-safe.
 */
public final class HeightConsensus {
    private final HeightContext context;
    private final Optional<OwnMessages> own;
    private final Step<ConsensusEffect> out = new Step<>();
    private final Rounds rounds;

    private final HeightVotes votes;
    private final ProposalBuffer proposals = new ProposalBuffer();
    private final KnownBlocks blocks = new KnownBlocks();
    private final Set<PublicKey> heard = new TreeSet<>();

    private boolean isOpened;

    private DueBlock due;

    private final Optional<ConsensusRecord> restored;
    private Optional<CommitCertificate> received = Optional.empty();
    private Optional<DecidedHeight> decided = Optional.empty();

    /**
     * Creates a height that has not started yet.
     *
     * @param signer this node's key; a node that is not a voter at this height only follows
     * @param restored the record of this height from before a restart, if any
     * @param due the block that is right until {@link ConsensusEvent.SlotOpened}
     * @throws IllegalArgumentException if the record is for another height or holds messages of another key
     */
    public HeightConsensus(
            HeightContext context,
            Optional<Signer> signer,
            Timeouts timeouts,
            Optional<ConsensusRecord> restored,
            DueBlock due) {
        this.context = context;
        this.due = due;
        this.votes = new HeightVotes(context.members().honestWitness());
        this.own =
                signer.filter(key -> context.members().contains(key.publicKey()))
                        .map(key -> new OwnMessages(context, key));
        this.rounds =
                new Rounds(context, own, votes, proposals, blocks, timeouts, heard::contains, () -> this.due, out);
        this.restored = restored;
        restored.ifPresent(this::restoreOwn);
    }

    private void restoreOwn(ConsensusRecord record) {
        if (record.height() != context.height()) {
            throw new IllegalArgumentException(
                    "the consensus record is of height %d, not %d".formatted(record.height(), context.height()));
        }
        for (Vote vote : record.votes()) {
            if (own.filter(messages -> messages.key().equals(vote.voter())).isEmpty()) {
                throw new IllegalArgumentException(
                        "the consensus record holds votes of %s: start the node with that key".formatted(vote.voter()));
            }
        }
        own.ifPresent(messages -> messages.restore(record));
    }

    /** Handles one event and returns the effects to perform, in order. */
    public List<ConsensusEffect> step(ConsensusEvent event) {
        boolean hadAnswered = hasAnswered();
        handle(event);
        if (hasAnswered() && !hadAnswered) {
            // A decided height needs this timer only to allow further answers.
            rounds.arm(ConsensusTimeout.Kind.RESEND, 0);
        }
        boolean changed = true;
        while (changed) {
            changed = decided.isEmpty() && (decide() || open() || rounds.advance());
        }
        if (decided.isEmpty()) {
            rounds.armVoteTimeouts();
        }
        return withPersistFirst(out.end());
    }

    private boolean hasAnswered() {
        return decided.filter(DecidedHeight::hasAnswered).isPresent();
    }

    /** Persists the messages signed in this step before they are sent (consensus.md, Blocks, persist before send). */
    private List<ConsensusEffect> withPersistFirst(List<ConsensusEffect> following) {
        List<ConsensusEffect> effects = new ArrayList<>();
        if (own.filter(OwnMessages::takeUnsaved).isPresent()) {
            effects.add(new ConsensusEffect.Persist(rounds.record()));
        }
        effects.addAll(following);
        return effects;
    }

    /** The height that this instance decides. */
    public long height() {
        return context.height();
    }

    /** The round that the node is in, from 0. */
    public int round() {
        return rounds.round();
    }

    /** Returns the kind of block that this node proposes now, and prevotes for of its own accord. */
    public BlockKind dueKind() {
        return due.kind();
    }

    /** Returns the current round, step and leader. */
    public ConsensusView view() {
        int round = rounds.round();
        return new ConsensusView(context.height(), round, currentStep(), context.leader(round));
    }

    /** The step of {@link #view}, without the cost of finding the leader. */
    public ConsensusStep currentStep() {
        return decided.isPresent() ? ConsensusStep.COMMIT : rounds.step();
    }

    /** Returns a known block for a peer that requests it: a proposed one, or one that a quorum voted for. */
    public Optional<Block> block(Hash hash) {
        return blocks.find(hash);
    }

    /** The certificate, once decided, with all precommits seen since. */
    public Optional<CommitCertificate> certificate() {
        return decided.map(DecidedHeight::certificate);
    }

    /** The block with its {@link #certificate}, once decided. */
    public Optional<CertifiedBlock> decision() {
        return certificate().map(commit -> new CertifiedBlock(blocks.find(commit.block()).orElseThrow(), commit));
    }

    private void handle(ConsensusEvent event) {
        switch (event) {
            case ConsensusEvent.SlotOpened() -> {
                isOpened = true;
                due = due.atSlot();
            }
            case ConsensusEvent.ExtraOpened() -> isOpened = true;
            case ConsensusEvent.ProposalReceived(Verified<Proposal> proposal) -> onProposal(proposal);
            case ConsensusEvent.VoteReceived(Verified<Vote> vote) -> onVote(vote);
            case ConsensusEvent.CertificateReceived(Verified<CommitCertificate> certificate) ->
                    onCertificate(certificate.message());
            case ConsensusEvent.TimeoutFired(ConsensusTimeout timeout) -> onTimeout(timeout);
            case ConsensusEvent.LeaderAbsent(int round) -> {
                if (decided.isEmpty()) {
                    rounds.leaderAbsent(round);
                }
            }
            case ConsensusEvent.BlockBuilt(Block block) -> {
                if (decided.isEmpty()) {
                    rounds.built(block);
                }
            }
            case ConsensusEvent.BlockChecked(Block block, Validity validity) -> blocks.setValidity(block, validity);
            case ConsensusEvent.BlockFetched(Block block) -> blocks.supply(block);
        }
    }

    private void onProposal(Verified<Proposal> verified) {
        Proposal proposal = verified.message();
        heard.add(proposal.proposer());
        if (decided.isPresent()) {
            decided.get().answer(proposal.proposer()).forEach(out::add);
            return;
        }
        blocks.supply(proposal.block());
        if (proposals.add(verified)) {
            blocks.add(proposal.block());
        }
        proposals.evidence(verified).map(ConsensusEffect.FoundEvidence::new).ifPresent(out::add);
    }

    private void onVote(Verified<Vote> verified) {
        Vote vote = verified.message();
        heard.add(vote.voter());
        if (decided.isPresent()) {
            decided.get().handle(vote).forEach(out::add);
        } else {
            votes.add(verified).map(ConsensusEffect.FoundEvidence::new).ifPresent(out::add);
        }
    }

    private void onCertificate(CommitCertificate certificate) {
        decided.ifPresent(height -> height.handle(certificate).forEach(out::add));
        received = received.or(() -> Optional.of(certificate));
    }

    private void onTimeout(ConsensusTimeout timeout) {
        if (timeout.height() != context.height()) {
            return;
        }

        decided.ifPresentOrElse(DecidedHeight::resetAnswered, () -> timedOut(timeout));
    }

    private void timedOut(ConsensusTimeout timeout) {
        switch (timeout.kind()) {
            case PROPOSE -> rounds.proposeTimedOut(timeout.round());
            case PREVOTE -> rounds.prevoteTimedOut(timeout.round());
            case PRECOMMIT -> rounds.precommitTimedOut(timeout.round());
            case RESEND -> {
                rounds.arm(ConsensusTimeout.Kind.RESEND, 0);
                blocks.resetRequests();
                rounds.resend();
            }
        }
    }

    /** Starts the height when this node opens it, or on messages from so many voters that one of them is honest. */
    private boolean open() {
        int witnesses =
                due.kind() == BlockKind.EXTRA ? due.witnesses(context.members()) : context.members().honestWitness();
        if (rounds.step() != ConsensusStep.IDLE || !(isOpened || heard.size() >= witnesses)) {
            return false;
        }
        rounds.arm(ConsensusTimeout.Kind.RESEND, 0);
        restored.ifPresentOrElse(rounds::resume, rounds::start);
        return true;
    }

    /** Line 49: precommits of a quorum for a valid block, in any round; or a certificate of them. */
    private boolean decide() {
        Optional<CommitCertificate> certificate = received.or(this::certificateOfVotes);
        if (certificate.isEmpty()) {
            return false;
        }
        CommitCertificate commit = certificate.get();
        List<PublicKey> voters = commit.signatures().stream().map(CommitSignature::voter).toList();
        Optional<KnownBlocks.Checked> block = rounds.obtain(commit.block(), voters);
        block.ifPresent(checked -> {
            decided = Optional.of(new DecidedHeight(commit));
            out.add(new ConsensusEffect.Decided(checked.block(), commit));
        });
        return block.isPresent();
    }

    private Optional<CommitCertificate> certificateOfVotes() {
        return votes.commit(context.members().quorum()).map(this::certificateOf);
    }

    private CommitCertificate certificateOf(List<Vote> precommits) {
        Vote first = precommits.getFirst();
        return new CommitCertificate(
                context.height(),
                first.round(),
                first.block().orElseThrow(),
                first.utxo(),
                precommits.stream().map(vote -> new CommitSignature(vote.voter(), vote.signature())).toList());
    }
}
