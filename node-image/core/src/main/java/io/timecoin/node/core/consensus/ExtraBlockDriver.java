package io.timecoin.node.core.consensus;

import io.timecoin.node.chain.BlockKind;
import io.timecoin.node.chain.Schedule;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.event.NodeTimer;
import io.timecoin.node.core.finality.FinalityDriver;
import io.timecoin.node.core.peers.MessageRelay;
import io.timecoin.node.core.rules.RulesDriver;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.step.Cooldown;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.Capability;
import io.timecoin.node.wire.ExtensionMessage.ExtraBlockRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Opens a height before its slot when there is something to record (consensus.md, Extra blocks).
 *
 * <p>A voter with a reason of its own, or one that has opened the height for any reason, sends a signed request until
 * the height is decided. One request opens the height on each voter that gets it, so no voter stays in it alone.
 */
public final class ExtraBlockDriver {
    /** The time between two requests for one height. */
    private static final Duration MIN_REPEAT_INTERVAL = Duration.ofSeconds(2);

    /** In a large set that time is this for each voter, because all of them send a request to all. */
    private static final Duration REPEAT_INTERVAL_PER_VOTER = Duration.ofMillis(100);

    /** The leader may have certified a payment this much later than this voter, and would leave it out. */
    private static final Duration CERTIFICATE_SKEW = Duration.ofMillis(250);

    private final Signer own;
    private final SignatureVerifier signatures;
    private final LocalChain chain;
    private final ConsensusDriver driver;
    private final ConsensusRouter router;
    private final RulesDriver rules;
    private final FinalityDriver finality;
    private final PeerTable peers;
    private final MessageRelay relay;
    private final Step<NodeEffect> step;

    /** The height that the fields below are about. */
    private long height;

    private boolean isInPause;
    private boolean hasOwnReason;
    private boolean isRequestedByVoter;
    private boolean isPollArmed;
    private Instant sentAt = Instant.MIN;

    public ExtraBlockDriver(
            Signer own,
            SignatureVerifier signatures,
            LocalChain chain,
            ConsensusDriver driver,
            ConsensusRouter router,
            RulesDriver rules,
            FinalityDriver finality,
            PeerTable peers,
            MessageRelay relay,
            Step<NodeEffect> step) {
        this.own = own;
        this.signatures = signatures;
        this.chain = chain;
        this.driver = driver;
        this.router = router;
        this.rules = rules;
        this.finality = finality;
        this.peers = peers;
        this.relay = relay;
        this.step = step;
        this.height = chain.height() + 1;
    }

    /** Returns why this node would ignore its owner's request for a block, as a sentence fragment. */
    public Optional<String> refusal(long requested) {
        if (requested != chain.height() + 1) {
            return Optional.of("the next block of this node is " + (chain.height() + 1));
        }
        if (!chain.rules().allowsExtraBlocks()) {
            return Optional.of("extra blocks need rule set 5, and the chain has rule set " + chain.rulesNumber());
        }
        if (!chain.hasExtraBlocks()) {
            return Optional.of(
                    "the block interval is %d s, and extra blocks need more than 10 s"
                            .formatted(chain.schedule().interval().toSeconds()));
        }
        if (!isVoter()) {
            return Optional.of("this node is not a voter");
        }
        return driver.isDeciding(requested) && !driver.isHalted()
                ? Optional.empty()
                : Optional.of("this node does not take part in consensus now; /health/ready says why");
    }

    /** Handles the owner's request, unless there is a {@link #refusal}. A restart forgets it. */
    public void requestedByOwner(long requested) {
        followHead();
        if (refusal(requested).isEmpty() && !hasOwnReason) {
            hasOwnReason = true;
            step.add(new NodeReport.BlockRequested(requested));
        }
    }

    /** Handles a request that a voter has sent or relayed. */
    public void received(ConnectionId from, ExtraBlockRequest request) {
        followHead();
        if (request.height() > height) {
            router.requestStatus(from);
        }
        boolean isNews = !isRequestedByVoter || relay.isWanted(request.voter());
        if (request.height() != height || !chain.hasExtraBlocks() || !isNews) {
            return;
        }
        if (request.isValid(chain.next(), signatures)) {
            isRequestedByVoter = true;
            relay.relay(from, request.voter(), request.signature(), request);
        } else {
            step.add(new NodeReport.MessageRefused(from, "no voter of this chain has signed its request for a block"));
        }
    }

    /** Handles {@link NodeTimer.ExtraBlockAllowed}. */
    public void pauseEnded() {
        isInPause = false;
    }

    /** Handles {@link NodeTimer.ExtraBlockPoll}. */
    public void polled() {
        isPollArmed = false;
    }

    /** Starts the pause if the chain has grown. It is a timer, so no correction of the clock changes it. */
    public void followHead() {
        if (height == chain.height() + 1) {
            return;
        }
        height = chain.height() + 1;
        hasOwnReason = false;
        isRequestedByVoter = false;
        sentAt = Instant.MIN;
        isPollArmed = false;
        isInPause = chain.hasExtraBlocks();
        if (isInPause) {
            step.add(new NodeEffect.Arm(new NodeTimer.ExtraBlockAllowed(), Schedule.EXTRA_BLOCK_GAP));
        }
    }

    /** Requests and opens the current height if it is time. Called after every event. */
    public void recheck() {
        followHead();
        if (!chain.hasExtraBlocks() || (isInPause && !driver.isOpenBeforeSlot()) || !mayRequest()) {
            return;
        }
        hasOwnReason = hasOwnReason || (!isInPause && findsReason());
        boolean opens = !isInPause && (hasOwnReason || isRequestedByVoter) && !isAheadOfClock();
        // Whatever its own clock says: the others judge by theirs.
        if (hasOwnReason || driver.isOpenBeforeSlot() || (opens && chain.nextSlot().isAfter(step.now()))) {
            sendRequestIfDue();
        }
        if (opens) {
            driver.openExtra();
        }
    }

    private boolean mayRequest() {
        return driver.isDeciding(height) && !driver.isHalted() && chain.soonestKind() == BlockKind.EXTRA && isVoter();
    }

    private boolean isVoter() {
        return chain.members().contains(own.publicKey());
    }

    /** A chain that has yet to begin, or whose head came before its slot, waits for the clock. */
    private boolean isAheadOfClock() {
        return chain.nextTimestamp().isAfter(step.now().plus(NodeStatus.Chain.CLOCK_TOLERANCE));
    }

    private boolean findsReason() {
        return hasPayments()
                || chain.isRewinding()
                || finality.state().isPaused()
                || driver.abstention().lacksOnlyBlocks()
                || hasVotedBeforeRestart()
                || rules.takeChangeToOpenFor();
    }

    private boolean hasVotedBeforeRestart() {
        return !driver.isOpen() && driver.abstention().record().isPresent();
    }

    private boolean hasPayments() {
        Optional<Duration> wait = finality.state().contents().untilIncludable(step.now().minus(CERTIFICATE_SKEW));
        wait.filter(Duration::isPositive).ifPresent(this::armPoll);
        return wait.filter(left -> !left.isPositive()).isPresent();
    }

    private void sendRequestIfDue() {
        Duration interval =
                Collections.max(
                        List.of(MIN_REPEAT_INTERVAL, REPEAT_INTERVAL_PER_VOTER.multipliedBy(chain.members().size())));
        if (!Cooldown.isRunning(sentAt, interval, step.now())) {
            sentAt = step.now();
            NodeAction.Send.toAll(peers.ready(this::readsRequests), ExtraBlockRequest.sign(chain.next(), own))
                    .ifPresent(step::add);
        }
        armPoll(interval);
    }

    private boolean readsRequests(PeerInfo peer) {
        return peer.hasCapability(Capability.EXTRA_BLOCKS)
                && peer.publicKey().filter(chain.members()::contains).isPresent();
    }

    private void armPoll(Duration after) {
        if (!isPollArmed) {
            isPollArmed = true;
            step.add(new NodeEffect.Arm(new NodeTimer.ExtraBlockPoll(), after));
        }
    }
}
