package io.timecoin.node.store.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.TestChain;
import io.timecoin.node.store.TestPayments;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificatePageTest {
    private final TestPayments payments = new TestPayments(new TestChain(), 1);

    @ParameterizedTest
    @CsvSource({"1, 1", "4, 1", "4, 3", "4, 8", "4, 1024", "100, 8"})
    void anyPartOfTheCertificatesOfSomeBatchesComesBackAsItWas(int masternodes, int batch) {
        payments.begin(1_100);
        List<FinalityCertificate> all = new ArrayList<>(payments.certify(payments.pay(1_100), masternodes, batch));
        List<FinalityCertificate> adjacent = List.copyOf(all.subList(5, 5 + CertificatePage.CAPACITY));
        Collections.shuffle(all, new Random(2));

        for (List<FinalityCertificate> page :
                List.of(adjacent, all.subList(0, 1), all.subList(0, CertificatePage.CAPACITY))) {
            assertThat(CertificatePage.decode(CertificatePage.encode(page))).isEqualTo(page);
        }
    }

    @Test
    void aPageThatIsCutShortIsRefused() {
        payments.begin(5);
        Bytes image = CertificatePage.encode(payments.certify(payments.pay(5), 4, 3));

        for (int length = 0; length < image.length(); length++) {
            Bytes cut = image.slice(0, length);
            assertThatThrownBy(() -> CertificatePage.decode(cut)).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
