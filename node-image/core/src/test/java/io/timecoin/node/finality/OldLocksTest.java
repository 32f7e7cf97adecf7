package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.finality.api.FinalityEffect;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Repeats the tests under rule set 3, and adds those of locks that nothing replaces. */
class OldLocksTest extends LocksTest {
    @BeforeEach
    void beginUnderRuleSet3() {
        underRuleSet3();
    }

    @Test
    void theLockIsWrittenOnceAndBeforeTheApproval() {
        gossip(payment);

        assertThat(take(APPROVE))
                .filteredOn(effect -> effect instanceof FinalityEffect.Lock || effect instanceof FinalityEffect.Approve)
                .hasExactlyElementsOfTypes(FinalityEffect.Lock.class, FinalityEffect.Approve.class);
        assertThat(resendAfter(Duration.ofSeconds(5)))
                .hasAtLeastOneElementOfType(FinalityEffect.Approve.class)
                .doesNotHaveAnyElementsOfTypes(FinalityEffect.Lock.class);
    }

    @Test
    void aConflictingSpendThatOthersHaveCertifiedIsFinalButNeverApproved() {
        assertThat(approvedAfter(payment)).containsExactly(payment.txid());

        show(conflicting, 0);

        assertThat(includable()).containsExactly(conflicting);
        assertThat(mempool()).containsExactly(conflicting);
        assertThat(holderOfInput(conflicting)).contains(payment.txid());
        assertThat(node.newestApprovals()).isEmpty();
    }
}
