package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.finality.api.FinalityEffect;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Repeats the tests under rule set 3, and adds those of the certificates that outlive their set. */
class OldCertificatesTest extends CertificatesTest {
    @BeforeEach
    void beginUnderRuleSet3() {
        underRuleSet3();
    }

    @Test
    void aCertificateOfTheLastSetIsKeptButCertifiesNothing() {
        handOver(List.of());

        show(payment, 0);

        assertThat(mempool()).containsExactly(payment);
        assertThat(includable()).isEmpty();
        assertThat(world.disk.certificate(payment.txid())).contains(world.certificate(payment, 0));
    }

    @Test
    void anOlderCertificateNeverReplacesANewerOne() {
        changeSet();
        show(payment, 1);
        assertThat(show(payment, 0)).doesNotHaveAnyElementsOfTypes(FinalityEffect.Keep.class);

        world.beginSet(4);
        take(world.commit(NOW));
        assertThat(show(payment, 0)).doesNotHaveAnyElementsOfTypes(FinalityEffect.Keep.class);
        assertThat(show(payment, 1)).doesNotHaveAnyElementsOfTypes(FinalityEffect.Keep.class);
    }

    @Test
    void aNewerCertificateOfAnEndedSetReplacesAnOlderOneUntilItsPaymentIsInABlock() {
        Transaction confirmed = world.payments(1).getFirst();
        changeSet();
        world.beginSet(4);
        take(world.commit(NOW, confirmed));

        show(payment, 0);
        show(payment, 1);
        show(confirmed, 1);

        assertThat(world.disk.certificates().values()).containsExactly(world.certificate(payment, 1));
    }
}
