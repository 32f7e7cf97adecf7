package io.timecoin.node.core.rules;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.peers.MemberNotices;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.core.state.NodeSettings;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Branch;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.rules.Motions;
import io.timecoin.node.rules.ProposalBackoff;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;

/** Chooses the terms of this node's blocks, checks other blocks against its {@link Motions}, and signals a rule set. */
public final class RulesDriver {
    /** The rollout state of the running version, as reported by a platform. */
    private enum Rollout {
        NONE,
        IN_PROGRESS,
        FINAL
    }

    private final Instant agreesAt;
    private final boolean beganEmpty;
    private final PublicKey own;
    private final LocalChain chain;
    private final PeerTable peers;
    private final SeatMonitor seats;
    private final MemberNotices notices;
    private final Step<NodeEffect> step;
    private final ProposalBackoff backoff;

    private Rollout rollout = Rollout.NONE;
    private RuleSet reported;

    public RulesDriver(
            NodeSettings node,
            LocalChain chain,
            PeerTable peers,
            SeatMonitor seats,
            MemberNotices notices,
            Step<NodeEffect> step) {
        this.agreesAt = Instant.ofEpochMilli(node.local().startMillis()).plus(node.rules().agreeAfter());
        this.beganEmpty = chain.height() == 0;
        this.own = node.local().signer().publicKey();
        this.chain = chain;
        this.peers = peers;
        this.seats = seats;
        this.notices = notices;
        this.step = step;
        this.backoff =
                new ProposalBackoff(
                        Duration.ofSeconds(node.genesis().blockIntervalSeconds()), node.rules().awayAfter());
        this.reported = chain.rules();
    }

    public void rolloutKnown(boolean isFinal) {
        rollout = isFinal ? Rollout.FINAL : Rollout.IN_PROGRESS;
        notices.publish(signalledRules().number());
    }

    public void heartbeatDue() {
        notices.publish(signalledRules().number());
    }

    /** Returns the rule set to signal. A node that started without blocks has no earlier release to roll back to. */
    private RuleSet signalledRules() {
        boolean ranLong = !step.now().isBefore(agreesAt);
        boolean agrees =
                switch (rollout) {
                    case NONE -> ranLong;
                    case IN_PROGRESS -> false;
                    case FINAL -> ranLong || beganEmpty;
                };
        return agrees ? RuleSet.NEWEST : chain.rules();
    }

    /** Returns the terms of this node's block. Only round 0 proposes a change, so that a rejection costs one round. */
    public BlockTerms terms(int round) {
        if (chain.isRewinding()) {
            return new BlockTerms(
                    chain.rules(),
                    Optional.empty(),
                    Optional.of(Branch.firstSetAt(step.now(), chain.membership().number())));
        }
        BlockTerms unchanged = new BlockTerms(chain.rules());
        if (round > 0) {
            return unchanged;
        }
        Optional<BlockTerms> change =
                seats.motions(step.now()).proposals().filter(this::isAgreed).filter(this::isDue).findFirst();
        change.ifPresent(terms -> backoff.proposed(terms, step.now()));
        return change.orElse(unchanged);
    }

    private boolean isDue(BlockTerms change) {
        return backoff.allows(change, step.now());
    }

    /** Whether this node votes for the terms of a valid block. */
    public boolean supports(Block block) {
        BlockTerms terms = BlockTerms.of(block).orElseThrow();
        if (chain.isRewinding()) {
            return terms.rewind().isPresent();
        }
        return terms.equals(new BlockTerms(chain.rules()))
                || (isAgreed(terms) && seats.motions(step.now()).supports(terms));
    }

    private boolean isAgreed(BlockTerms terms) {
        return terms.rules() == chain.rules() || terms.rules().number() <= notices.signalledRules(own);
    }

    public void committed(Block block) {
        BlockTerms terms = BlockTerms.of(block).orElseThrow();
        if (terms.rules() != reported) {
            reported = terms.rules();
            step.add(new NodeReport.RuleSetActivated(block.height(), reported.number()));
        }
        terms.motion().ifPresent(motion -> step.add(new NodeReport.MotionCarried(block.height(), motion)));
        backoff.carried(terms);
        if (block.height() == chain.height()) {
            seats.blockCommitted();
        }
    }

    /** Returns why this node cannot follow a chain with this rule set number, if it cannot. */
    public Optional<String> obstacle(int number) {
        if (RuleSet.of(number).isPresent()) {
            return Optional.empty();
        }
        String versions =
                peers.ready().stream()
                        .flatMap(connection -> peers.peer(connection).stream())
                        .map(PeerInfo::version)
                        .filter(version -> !version.isEmpty())
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(", "));
        return Optional.of(
                "the chain uses rule set %d, but this release supports only up to %d: upgrade the node%s"
                        .formatted(
                                number,
                                RuleSet.NEWEST.number(),
                                versions.isEmpty() ? "" : "; its peers run " + versions));
    }

    public NodeStatus.Rules status(Motions motions) {
        return new NodeStatus.Rules(
                chain.rulesNumber(),
                RuleSet.NEWEST.number(),
                motions.awaited().stream().map(member -> member.nodeId().toHex()).toList());
    }
}
