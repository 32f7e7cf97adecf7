package io.timecoin.node.core;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.HeightContext;
import io.timecoin.node.certificate.commit.MemberMessage;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.certificate.commit.Verified;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.chain.Block;
import io.timecoin.node.consensus.ConsensusEffect;
import io.timecoin.node.consensus.ConsensusEvent;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.consensus.ConsensusStep;
import io.timecoin.node.consensus.ConsensusTimeout;
import io.timecoin.node.consensus.ConsensusView;
import io.timecoin.node.consensus.HeightConsensus;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.status.NodeStatus.Readiness;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Runs consensus for one height after another (consensus.md, Blocks). It holds the current height and the last decided
 * one, which still collects precommits and sends its certificate to lagging voters.
 */
final class HeightDriver {
    /** The longest wait for a slot before the clock is read again, because it may have been corrected. */
    private static final Duration LOOK_AT_CLOCK = Duration.ofSeconds(10);

    private final NodeSettings settings;
    private final LocalChain chain;
    private final FinalityDriver finality;
    private final RulesDriver rules;
    private final BlockChecks checks;
    private final ConsensusPeers peers;
    private final MemberActivity activity;
    private final Step<NodeEffect> step;
    private final Signer own;
    private final Abstention abstention;
    private final BlockBudget budget;
    private final MissedSlots missedSlots;
    private final long rebuiltFor;

    private Optional<HeightConsensus> deciding = Optional.empty();
    private Optional<HeightConsensus> decided = Optional.empty();
    private boolean byCertificate;
    private int reportedRound;

    /** Why this node has stopped signing permanently. */
    private Optional<String> halted = Optional.empty();

    /** Why this node has stopped signing until a recovery is complete. */
    private Optional<String> suspended = Optional.empty();

    HeightDriver(
            NodeSettings settings,
            LocalChain chain,
            FinalityDriver finality,
            RulesDriver rules,
            StoredChain found,
            ConsensusPeers peers,
            MemberActivity activity,
            BlockBudget budget,
            Step<NodeEffect> step) {
        this.settings = settings;
        this.chain = chain;
        this.finality = finality;
        this.rules = rules;
        this.checks = new BlockChecks(chain, finality, rules);
        this.rebuiltFor = found.rebuiltFor();
        this.peers = peers;
        this.activity = activity;
        this.step = step;
        this.budget = budget;
        this.missedSlots = new MissedSlots(found.missedSlots(), chain.height() > 0, step);
        this.own = settings.local().signer();
        this.abstention = new Abstention(chain, own.publicKey(), found, step);
    }

    /** Whether this node's key may approve payments, provided that it is a voter's. */
    boolean mayApprove() {
        return halted.isEmpty()
                && suspended.isEmpty()
                && abstention.allowsApprovals(chain.height());
    }

    /** Returns the double-signing protection of this node's key. */
    Abstention abstention() {
        return abstention;
    }

    /** Suspends consensus while a reason is present. Afterwards the node resumes from its consensus record. */
    void suspend(Optional<String> reason) {
        suspended = reason;
        deciding = deciding.filter(_ -> reason.isEmpty());
    }

    Optional<String> suspended() {
        return suspended;
    }

    /** Halts the node because it holds a block that an accepted recovery contradicts. */
    void conflictsWith(RecoveryId id) {
        if (halted.isEmpty()) {
            deciding = Optional.empty();
            halt(
                    "%s recovery %s; run time-node resync to follow that recovery"
                            .formatted(Readiness.CONFLICT, id));
        }
    }

    /** Rechecks the blocks that are waiting for certificates. */
    void recheck() {
        for (ConsensusEvent verdict : checks.due()) {
            feed(verdict);
        }
    }

    /** Skips the wait for the proposals of absent leaders. */
    void skipAbsentLeaders(Predicate<ConsensusView> isAbsent) {
        if (deciding.isEmpty() || deciding.get().currentStep() != ConsensusStep.PROPOSE) {
            return;
        }
        Optional<ConsensusView> before = view();
        before.filter(isAbsent)
                .ifPresent(now -> {
                    feed(new ConsensusEvent.LeaderAbsent(now.round()));
                    if (!view().equals(before)) {
                        skipAbsentLeaders(isAbsent);
                    }
                });
    }

    /** Starts the next height unless it has started. A timer opens its slot, at once if the slot time has passed. */
    void begin() {
        HeightContext next = chain.next();
        if (halted.isPresent() || suspended.isPresent() || isDeciding(next.height())) {
            return;
        }
        byCertificate = false;
        reportedRound = 0;
        checks.clear();
        Optional<Signer> signer =
                Optional.of(own)
                        .filter(key -> next.members().contains(key.publicKey()))
                        .filter(_ -> abstention.allows(next.height()));
        deciding =
                Optional.of(
                        new HeightConsensus(
                                next, signer, settings.timeouts(), abstention.record()));
        awaitSlot(next.height());
    }

    private void awaitSlot(long height) {
        Duration wait = Duration.between(step.now(), slot(height));
        Duration atMost = wait.compareTo(LOOK_AT_CLOCK) < 0 ? wait : LOOK_AT_CLOCK;
        step.add(
                new NodeEffect.Arm(
                        new NodeTimer.SlotOpens(height),
                        atMost.isNegative() ? Duration.ZERO : atMost));
    }

    /** Abandons the current height if block sync has committed it. */
    void overtaken() {
        deciding = deciding.filter(current -> current.height() > chain.height());
    }

    boolean isDeciding(long height) {
        return deciding.filter(current -> current.height() == height).isPresent();
    }

    /** Opens the slot of the height if its time has come, and otherwise rearms the timer. */
    void slotDue(long height) {
        if (!isDeciding(height)) {
            return;
        }
        if (step.now().isBefore(slot(height))) {
            awaitSlot(height);
        } else {
            feed(new ConsensusEvent.SlotOpened());
        }
    }

    void timedOut(ConsensusTimeout timeout) {
        if (isDeciding(timeout.height())) {
            if (timeout.kind() == ConsensusTimeout.Kind.RESEND) {
                checks.askAgain();
            }
            feed(new ConsensusEvent.TimeoutFired(timeout));
        } else {
            feedDecided(timeout.height(), new ConsensusEvent.TimeoutFired(timeout));
        }
    }

    /** Handles a verified message for the current height or the last decided one. */
    void received(long height, ConsensusEvent event) {
        if (event instanceof ConsensusEvent.VoteReceived(Verified<Vote> vote)) {
            seen(vote.message());
        }
        if (isDeciding(height)) {
            if (event instanceof ConsensusEvent.CertificateReceived(var certificate)) {
                byCertificate = true;
                checks.trust(certificate.message().block());
            }
            feed(event);
            recheck();
        } else {
            feedDecided(height, event);
        }
    }

    /** Returns a block of the current height, if this node has it. */
    Optional<Block> block(long height, Hash hash) {
        return deciding.filter(current -> current.height() == height)
                .flatMap(current -> current.block(hash));
    }

    /** Returns the round, step and leader of the current height; empty between heights. */
    Optional<ConsensusView> view() {
        return deciding.map(HeightConsensus::view);
    }

    /** Whether the height is the head, was decided by consensus on this node, and so still handles messages. */
    boolean isLastDecided(long height) {
        return lastDecided(height).isPresent();
    }

    MissedSlots missedSlots() {
        return missedSlots;
    }

    boolean isHalted() {
        return halted.isPresent();
    }

    /** Returns why this node has stopped signing permanently, if it has. */
    Optional<String> halted() {
        return halted;
    }

    private Optional<HeightConsensus> lastDecided(long height) {
        return decided.filter(last -> height == chain.height() && last.height() == height);
    }

    private void feedDecided(long height, ConsensusEvent event) {
        lastDecided(height).ifPresent(last -> perform(last.step(event)));
    }

    private void feed(ConsensusEvent event) {
        deciding.ifPresent(current -> perform(event, current.step(event)));
        deciding.filter(current -> current.round() > reportedRound)
                .map(HeightConsensus::view)
                .ifPresent(this::reportRound);
    }

    /** Performs the effects and reports a timeout, unless it was stale and had none. */
    private void perform(ConsensusEvent event, List<ConsensusEffect> effects) {
        if (event instanceof ConsensusEvent.TimeoutFired(var timeout) && !effects.isEmpty()) {
            step.add(new NodeReport.TimedOut(timeout));
        }
        perform(effects);
    }

    private void perform(List<ConsensusEffect> effects) {
        effects.forEach(this::perform);
    }

    private void perform(ConsensusEffect effect) {
        switch (effect) {
            case ConsensusEffect.Persist(ConsensusRecord record) -> abstention.keep(record);
            case ConsensusEffect.Broadcast(MemberMessage message) -> {
                ownMessage(message);
                peers.broadcast(message);
            }
            case ConsensusEffect.Send(PublicKey to, MemberMessage message) ->
                    peers.send(to, message);
            case ConsensusEffect.Arm(ConsensusTimeout timeout, Duration after) ->
                    step.add(new NodeEffect.Arm(new NodeTimer.Consensus(timeout), after));
            case ConsensusEffect.BuildBlock(int round) ->
                    feed(
                            new ConsensusEvent.BlockBuilt(
                                    chain.buildNext(
                                            rules.terms(round), finality.includable(round))));
            case ConsensusEffect.CheckBlock(Block block) -> {
                checks.add(block);
                recheck();
            }
            case ConsensusEffect.RequestBlock(Hash block, List<PublicKey> from) ->
                    peers.requestBlock(chain.height() + 1, block, from);
            case ConsensusEffect.Decided(Block block, CommitCertificate certificate) ->
                    commit(new CertifiedBlock(block, certificate));
            case ConsensusEffect.CertificateGrown(CommitCertificate certificate) ->
                    grow(certificate);
            case ConsensusEffect.FoundEvidence(var evidence) -> {
                step.add(new Write.KeepEvidence(evidence));
                step.add(new NodeReport.EvidenceFound(evidence));
            }
            case ConsensusEffect.Halted(String sentence) -> halt(sentence);
        }
    }

    private void commit(CertifiedBlock block) {
        Optional<String> refusal = chain.commit(block, finality.state()::isChecked);
        if (refusal.isPresent()) {
            refused(block.block(), refusal.get());
            return;
        }
        decided = deciding;
        deciding = Optional.empty();
        CommitCertificate certificate = block.certificate();
        activity.signedHeight(certificate);
        boolean missed =
                !byCertificate && missedSlots.decided(step.now().isAfter(slot(block.height() + 1)));
        Duration took = Duration.between(slot(block.height()), step.now());
        budget.decided(BlockBudget.bytes(block.block()), certificate.round(), took);
        step.add(
                new NodeReport.BlockCommitted(
                        block.height(),
                        block.block().hash(),
                        certificate.round(),
                        certificate.signatures().size(),
                        took,
                        missed));
    }

    /**
     * Handles a certified block that cannot be committed. If the block itself is sound, this node's UTXO set is corrupt
     * and is rebuilt from the blocks. If the same block fails again after that, the node halts.
     */
    void refused(Block block, String reason) {
        if (halted.isPresent()) {
            return;
        }
        if (block.height() == rebuiltFor || !chain.shouldFollow(block)) {
            halt("a decided block cannot be committed: " + reason);
            return;
        }
        halted = Optional.of("its UTXO set is corrupt and is being rebuilt from the blocks: " + reason);
        step.add(new NodeReport.OutputsDiffer(block.height(), reason));
        step.add(new Write.Rebuild(block.height()));
        step.add(new NodeEffect.Restart());
    }

    /** Halts the node if this release does not support the rule set with this number. */
    void requireRules(int number) {
        if (halted.isEmpty()) {
            rules.obstacle(number)
                    .ifPresent(reason -> {
                        deciding = Optional.empty();
                        halt(reason);
                    });
        }
    }

    private void grow(CommitCertificate certificate) {
        if (certificate.height() == chain.height()) {
            chain.growCertificate(certificate);
        }
    }

    private void halt(String reason) {
        halted = Optional.of(reason);
        step.add(new NodeReport.Halted(reason));
    }

    private Instant slot(long height) {
        return settings.genesis().slotTime(height);
    }

    private void ownMessage(MemberMessage message) {
        if (message instanceof Vote vote) {
            seen(vote);
        }
    }

    private void seen(Vote vote) {
        activity.signed(vote.voter(), step.now());
        if (vote.phase() == VoteStep.PRECOMMIT && vote.block().isPresent()) {
            activity.signedHeight(vote.voter(), vote.height());
        }
    }

    private void reportRound(ConsensusView view) {
        reportedRound = view.round();
        step.add(new NodeReport.RoundStarted(view.height(), view.round(), name(view.leader())));
    }

    private String name(PublicKey member) {
        return chain.members().find(member).map(Member::name).orElseGet(member::toHex);
    }
}
