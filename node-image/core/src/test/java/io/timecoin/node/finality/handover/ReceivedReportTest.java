package io.timecoin.node.finality.handover;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.simulated.StubSignatures;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceivedReportTest {
    private final List<Hash> txids = Stream.of("a", "b").map(Bytes::utf8).map(Sha256::hash).toList();
    private final LockReport part =
            LockReport.sign(Hash.ZERO, 0, txids, false, new StubSignatures().signer("voter")).getFirst();
    private final ReceivedReport report = new ReceivedReport(part);

    @ParameterizedTest(name = "room for {0} of two")
    @CsvSource({"1, false", "2, true"})
    void aReportWhoseMissingPaymentsDidNotFitNeverCompletesAndIsReplaced(int room, boolean completes) {
        report.add(part, _ -> false, room);

        txids.forEach(report::onHeld);

        assertThat(report.isComplete()).isEqualTo(completes);
        assertThat(report.isReplacedBy(part)).isEqualTo(!completes);
    }
}
