package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Schedule;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.finality.api.SubmissionOutcome;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A voter resends what it locked while no quorum approved payments, and nothing else. */
class OutageResenderTest extends ScriptedPayers {
    OutageResenderTest() {
        super(RuleSet.FOURTH);
    }

    private static final Duration EXPIRY = Duration.ofSeconds(601);
    private static final Duration ROUND = Duration.ofSeconds(2);

    private final Transaction payment = ordinary();

    @BeforeEach
    void beginWithAQuorum() {
        quorumApproves();
    }

    @Test
    void anExpiredPaymentIsResentAndApprovedOnceAQuorumIsBack() {
        now = now.plus(Duration.ofMinutes(1));
        approvedAfter(payment);
        OutputLock lock = world.disk.lock(payment.spends().getFirst()).orElseThrow();
        tick(EXPIRY);
        assertThat(pending()).isEmpty();

        approveAtOthers(ordinary(), 2);
        assertThat(relayed(tick(ROUND))).as("without a quorum").isEmpty();

        assertThat(quorumApproves()).containsExactly(payment.txid());
        assertThat(approved()).containsExactly(payment.txid());
        assertThat(world.disk.lock(payment.spends().getFirst())).contains(lock);
        assertThat(relayed(tick(Duration.ofMinutes(1)))).as("rebroadcast").containsExactly(payment.txid());
    }

    @Test
    void aPaymentThatAQuorumHasPassedOverIsNotResent() {
        approvedAfter(payment);
        now = now.plus(Duration.ofMinutes(1));
        quorumApproves();
        tick(EXPIRY);

        assertThat(quorumApproves()).isEmpty();
    }

    @Test
    void repeatedApprovalsOfVotersThatAreDownHideNoOutage() {
        world.unreachable = List.of(world.key(2), world.key(3));
        approvedAfter(payment);
        for (int minute = 0; minute < 11; minute++) {
            now = now.plus(Duration.ofMinutes(1));
            quorumApproves();
        }
        assertThat(pending()).isEmpty();

        world.unreachable = List.of();

        assertThat(quorumApproves()).containsExactly(payment.txid());
    }

    @Test
    void aPaymentThatWasOnItsWayWhenTheQuorumEndedIsResent() {
        now = now.plus(Duration.ofMinutes(1));
        approvedAfter(payment);
        quorumApproves();
        tick(EXPIRY);

        assertThat(quorumApproves()).containsExactly(payment.txid());
    }

    @Test
    void aResentPaymentThatFailsAgainDoesNotReturnWithTheNextOutage() {
        approvedAfter(payment);
        tick(EXPIRY);
        assertThat(quorumApproves()).containsExactly(payment.txid());
        now = now.plus(Duration.ofMinutes(1));
        quorumApproves();
        tick(EXPIRY);

        assertThat(quorumApproves()).isEmpty();
    }

    @Test
    void aQuorumThatIsBackOnlyForAMomentLosesNoPayment() {
        approvedAfter(payment);
        tick(Duration.ofMinutes(5));
        quorumApproves();
        tick(EXPIRY);
        assertThat(pending()).isEmpty();

        assertThat(quorumApproves()).containsExactly(payment.txid());
    }

    @Test
    void aPaymentThatOutlastsTheOutageGetsItsTimeAgain() {
        approvedAfter(payment);
        tick(Duration.ofSeconds(597));
        quorumApproves();

        tick(Duration.ofMinutes(1));

        assertThat(pending()).containsExactly(payment.txid());
    }

    @Test
    void aVoterThatRestartsDuringTheOutageStillResends() {
        approvedAfter(payment);
        tick(EXPIRY);
        restart();
        tick(EXPIRY);
        assertThat(pending()).isEmpty();

        assertThat(quorumApproves()).containsExactly(payment.txid());
    }

    /** The slot of that block lies after the payment, but is no sign that a quorum has seen it. */
    @ParameterizedTest
    @ValueSource(ints = {1, 25})
    void aVoterThatRestartsAfterAnEarlyBlockStillResends(int minutesLater) {
        world.nextSlot = now.plus(world.blockInterval.multipliedBy(3));
        approvedAfter(payment);
        tick(Duration.ofMinutes(minutesLater));

        restart();
        tick(EXPIRY);

        assertThat(pending()).isEmpty();
        assertThat(quorumApproves()).containsExactly(payment.txid());
    }

    @Test
    void aPaymentThatAPeerBroughtBackIsNotResent() {
        approvedAfter(payment);
        now = now.plus(Duration.ofMinutes(1));
        quorumApproves();
        tick(EXPIRY);
        gossip(payment);
        approved();
        tick(EXPIRY);

        assertThat(quorumApproves()).isEmpty();
    }

    @Test
    void aPaymentIsNotResentIfAVoterHasApprovedAConflictingOneBeforeOrAfterItsExpiry() {
        Transaction later = ordinary();
        approvedAfter(payment, later);
        contest(payment);
        tick(EXPIRY);
        contest(later);

        assertThat(quorumApproves()).isEmpty();
    }

    /** Only a restart brings the other side back, and that voter then sends it again. So one side at most remains. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestartedVoterResendsAContestedPaymentOnlyIfTheOtherSideStaysAway(boolean otherSideReturns) {
        approvedAfter(payment);
        contest(payment);
        tick(EXPIRY);
        restart();
        assertThat(relayed(tick(Duration.ofMinutes(1)))).as("tells the other side").containsExactly(payment.txid());
        tick(EXPIRY);

        if (otherSideReturns) {
            contest(payment);
        }

        assertThat(quorumApproves()).isEqualTo(otherSideReturns ? List.of() : List.of(payment.txid()));
    }

    @Test
    void aConflictingTransactionThatNoVoterHasApprovedChangesNothing() {
        approvedAfter(payment);
        take(new FinalityEvent.Gossiped(world.forged(conflictingWith(payment)), true));
        tick(EXPIRY);

        assertThat(quorumApproves()).containsExactly(payment.txid());
    }

    @Test
    void aForgeryThatAVoterHasApprovedChangesNothing() {
        approvedAfter(payment);
        for (Transaction forgery :
                List.of(world.forged(conflictingWith(payment)), unsigned(conflictingWith(payment)))) {
            approveAtOthers(forgery, 1);
            gossip(forgery);
        }
        tick(EXPIRY);

        assertThat(quorumApproves()).containsExactly(payment.txid());
    }

    @Test
    void aClientCannotDisplaceAStrandedPaymentButMayResendIt() {
        approvedAfter(payment);
        tick(EXPIRY);

        assertThat(refusal(conflictingWith(payment))).contains(SubmissionOutcome.Reason.CONFLICT);
        accept(payment);
    }

    /** A node without a vote knows no locks, so it accepts such a spend from its clients and relays it. */
    @Test
    void aPeerCannotDisplaceAStrandedPaymentWithOneThatNoVoterHasApproved() {
        approvedAfter(payment);
        tick(EXPIRY);

        gossip(conflictingWith(payment));

        assertThat(quorumApproves()).containsExactly(payment.txid());
    }

    @Test
    void aStrandedPaymentStaysContestedAfterTheOtherSideHasExpired() {
        approvedAfter(payment);
        tick(EXPIRY);
        contest(payment);
        tick(EXPIRY);

        assertThat(quorumApproves()).isEmpty();
    }

    @Test
    void aPaymentThatIsEvictedBeforeTheOutageIsNoticedIsResent() {
        Transaction evicted = lockedAndEvicted();
        tick(EXPIRY);

        assertThat(quorumApproves()).contains(evicted.txid());
    }

    @Test
    void aPaymentThatAHealthyNetworkEvictsIsNotResent() {
        Transaction evicted = lockedAndEvicted();
        now = now.plus(Duration.ofMinutes(1));
        quorumApproves();
        tick(EXPIRY);

        assertThat(quorumApproves()).doesNotContain(evicted.txid());
    }

    @Test
    void aBacklogThatWaitsForItsBlockIsNoOutage() {
        approvedAfter(payment);
        world.blocksCarry(300);
        Transaction[] backlog = {ordinary(), ordinary(), ordinary()};
        Stream.of(backlog).forEach(this::makeFinal);
        tick(Duration.ofMinutes(4));
        take(world.commit(now, backlog));
        quorumApproves();

        tick(EXPIRY);

        assertThat(quorumApproves()).isEmpty();
    }

    @Test
    void neitherARestartNorAShortOutageMakesAnOlderPaymentYoung() {
        approvedAfter(payment);
        now = now.plus(Duration.ofMinutes(5)).plus(Schedule.maxLead(world.blockInterval));
        world.nextSlot = now.plus(world.blockInterval);
        restart();
        tick(Duration.ofMinutes(9));
        quorumApproves();

        tick(Duration.ofMinutes(1));

        assertThat(pending()).isEmpty();
        assertThat(quorumApproves()).isEmpty();
    }

    @Test
    void aPaymentWhoseCoinABlockHasSpentIsNotResent() {
        approvedAfter(payment);
        tick(EXPIRY);
        take(world.commit(now, conflictingWith(payment)));

        assertThat(quorumApproves()).isEmpty();
    }

    @Test
    void manyPaymentsAreResentOverSeveralRounds() {
        Transaction[] payments = Stream.generate(this::ordinary).limit(600).toArray(Transaction[]::new);
        approvedAfter(payments);
        tick(EXPIRY);

        assertThat(quorumApproves()).hasSize(Rebroadcaster.LIMIT);
        assertThat(relayed(tick(ROUND))).hasSize(payments.length - Rebroadcaster.LIMIT);
    }

    @Test
    void largePaymentsAreResentAboutAMegabyteAtATime() {
        approvedAfter(ordinary(600_000), ordinary(600_000), ordinary(600_000));
        tick(EXPIRY);

        assertThat(quorumApproves()).hasSize(2);
        assertThat(relayed(tick(ROUND))).hasSize(1);
    }

    /** The other voters approve something that this node lacks. Returns what it relays in the next round. */
    private List<Hash> quorumApproves() {
        approveAtOthers(ordinary(), 3);
        return relayed(tick(ROUND));
    }

    private Transaction lockedAndEvicted() {
        now = now.plus(Duration.ofMinutes(1));
        approvedAfter(payment);
        while (pending().contains(payment.txid())) {
            gossip(ordinary(MEGABYTE));
        }
        return payment;
    }

    private void contest(Transaction locked) {
        Transaction conflicting = conflictingWith(locked);
        approveAtOthers(conflicting, 1);
        gossip(conflicting);
    }
}
